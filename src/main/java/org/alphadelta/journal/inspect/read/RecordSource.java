package org.alphadelta.journal.inspect.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkimmedRecord;

/**
 * Supplies journal records for inspection. Records are streamed, because a journal may not fit in
 * memory.
 */
public interface RecordSource {
  /** Receives an entry. Returns false to stop reading. */
  interface Visitor {
    boolean visit(StoredEntry entry);
  }

  /** Returns the names of the node's streams, sorted. */
  List<String> streams();

  /**
   * Visits a stream's entries in order, starting at sequence number {@code from}. An unknown stream
   * has no entries.
   */
  void read(String stream, long from, Visitor visitor);

  /**
   * Skims a stream from its first record on, until {@code goesOn} returns false. It may end early,
   * and visits nothing if this source could not do it faster than {@link #read}.
   */
  default void skim(String stream, Predicate<SkimmedRecord> goesOn) {}

  /**
   * Returns the highest sequence number of a stream according to the store's own counter, or empty
   * if the store has no such counter. In a damaged journal, the record with that number may be
   * missing.
   */
  default OptionalLong storedSequenceCounter(String stream) {
    return OptionalLong.empty();
  }

  /** Returns the last sequence number of a stream, or 0, without reading the whole stream. */
  default long readLastSequence(String stream) {
    long[] last = {storedSequenceCounter(stream).orElseGet(() -> estimateLastSequence(stream))};
    read(
        stream,
        Math.max(1, last[0]),
        entry -> {
          last[0] = Math.max(last[0], entry.sequence());
          return true;
        });
    return last[0];
  }

  /** Finds by bisection a sequence number that is at most 1,000 before the stream's end. */
  private long estimateLastSequence(String stream) {
    long reached = 0;
    long step = 1_000;
    while (step < Integer.MAX_VALUE && !readPage(stream, reached + step, 1).isEmpty()) {
      reached += step;
      step *= 2;
    }
    for (step /= 2; step >= 1_000; step /= 2) {
      reached += readPage(stream, reached + step, 1).isEmpty() ? 0 : step;
    }
    return reached;
  }

  /** Returns up to {@code limit} entries of a stream, from sequence number {@code from} on. */
  default List<StoredEntry> readPage(String stream, long from, int limit) {
    List<StoredEntry> entries = new ArrayList<>();
    read(stream, from, entry -> entries.add(entry) && entries.size() < limit);
    return entries;
  }

  default Optional<StoredEntry> find(EventId id) {
    return readPage(id.stream(), id.sequence(), 1).stream()
        .filter(entry -> entry.sequence() == id.sequence())
        .findFirst();
  }

  /** Returns the hash of a record, or empty if it is missing or unreadable. */
  default Optional<Hash> findRecordHash(EventId id) {
    return find(id).flatMap(StoredEntry::asRecord).map(JournalRecord::link);
  }

  /** Returns a view that runs {@code action} before each entry that is read. */
  default RecordSource withEntryCallback(Runnable action) {
    return new Watched(this, action);
  }

  /** See {@link #withEntryCallback}. */
  record Watched(RecordSource source, Runnable action) implements RecordSource {
    @Override
    public List<String> streams() {
      return source.streams();
    }

    @Override
    public OptionalLong storedSequenceCounter(String stream) {
      return source.storedSequenceCounter(stream);
    }

    @Override
    public void read(String stream, long from, Visitor visitor) {
      source.read(
          stream,
          from,
          entry -> {
            action.run();
            return visitor.visit(entry);
          });
    }

    @Override
    public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
      source.skim(
          stream,
          record -> {
            action.run();
            return goesOn.test(record);
          });
    }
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
        if (entry.sequence() >= from && !visitor.visit(entry)) {
          return;
        }
      }
    }
  }
}
