package org.alphadelta.inspect.read;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.journal.JournalRecord;

/** Source of records to inspect. A journal may be larger than the memory. */
public interface RecordSource {
  /** Takes an entry; returns whether to go on. */
  interface Visitor {
    boolean take(StoredEntry entry);
  }

  /** The names of the streams, sorted. */
  List<String> streams();

  /**
   * Visits a stream's entries from a sequence number on, in their order; none of an unknown one.
   */
  void read(String stream, long from, Visitor visitor);

  /**
   * The highest sequence number that the store remembers of a stream beside its records, whether or
   * not that record still exists.
   */
  default OptionalLong highest(String stream) {
    return OptionalLong.empty();
  }

  /** A sequence number that a stream has reached, at most a thousand below its last one. */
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

  /** All entries of a stream that is known to be short. */
  default List<StoredEntry> entries(String stream) {
    List<StoredEntry> entries = new ArrayList<>();
    read(stream, 1, entries::add);
    return List.copyOf(entries);
  }

  /** Records in memory: streams in any order, records in the order of their stream. */
  static RecordSource of(List<JournalRecord> records) {
    SortedMap<String, List<StoredEntry>> streams = new TreeMap<>();
    for (JournalRecord record : records) {
      streams
          .computeIfAbsent(record.stream(), name -> new ArrayList<>())
          .add(new StoredEntry.Recorded(record.sequence(), record));
    }
    return new Listed(streams);
  }

  /** Entries in memory. */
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
