package org.alphadelta.inspect.read;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.journal.JournalRecord;

/**
 * Supplies journal records for inspection. Records are streamed, because a journal may not fit in
 * memory.
 */
public interface RecordSource {
  /** Receives an entry. Returns false to stop reading. */
  interface Visitor {
    boolean take(StoredEntry entry);
  }

  /** Returns the stream names, sorted. */
  List<String> streams();

  /**
   * Visits a stream's entries in order, starting at sequence number {@code from}. An unknown stream
   * has no entries.
   */
  void read(String stream, long from, Visitor visitor);

  /**
   * Returns the highest sequence number of a stream according to the store's own counter, or empty
   * if the store has no such counter. In a damaged journal, the record with that number may be
   * missing.
   */
  default OptionalLong highest(String stream) {
    return OptionalLong.empty();
  }

  /**
   * Estimates the last sequence number of a journal stream without reading the whole stream. The
   * estimate is at most 1,000 too low.
   */
  default long nearEnd(String stream) {
    OptionalLong remembered = highest(stream);
    if (remembered.isPresent()) {
      return remembered.getAsLong();
    }
    long reached = 0;
    long step = 1_000;
    while (step < Integer.MAX_VALUE && reaches(stream, reached + step)) {
      reached += step;
      step *= 2;
    }
    for (step /= 2; step >= 1_000; step /= 2) {
      reached += reaches(stream, reached + step) ? step : 0;
    }
    return reached;
  }

  private boolean reaches(String stream, long sequence) {
    List<StoredEntry> first = new ArrayList<>();
    read(stream, sequence, entry -> !first.add(entry));
    return !first.isEmpty();
  }

  /** Returns all entries of a stream. Use this only for short streams. */
  default List<StoredEntry> entries(String stream) {
    List<StoredEntry> entries = new ArrayList<>();
    read(stream, 1, entries::add);
    return List.copyOf(entries);
  }

  /** Returns an in-memory source. The records of each stream must be in order. */
  static RecordSource of(List<JournalRecord> records) {
    SortedMap<String, List<StoredEntry>> streams = new TreeMap<>();
    for (JournalRecord record : records) {
      streams
          .computeIfAbsent(record.stream(), name -> new ArrayList<>())
          .add(new StoredEntry.Recorded(record.sequence(), record));
    }
    return new Listed(streams);
  }

  /** An in-memory source. */
  record Listed(SortedMap<String, List<StoredEntry>> all) implements RecordSource {
    @Override
    public List<String> streams() {
      return List.copyOf(all.keySet());
    }

    @Override
    public void read(String stream, long from, Visitor visitor) {
      for (StoredEntry entry : all.getOrDefault(stream, List.of())) {
        if (entry.sequence() >= from && !visitor.take(entry)) {
          return;
        }
      }
    }
  }
}
