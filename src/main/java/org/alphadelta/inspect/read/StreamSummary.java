package org.alphadelta.inspect.read;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.JournalRecord;

/**
 * The summary of a journal stream: its range of records and the hash of its last record, which
 * depends on all earlier records.
 *
 * @param firstTimeMillis the time of the first readable record, or 0 if there is none
 * @param payloadBytes the total payload size of the readable records
 * @param manifests the number of records for each manifest (event kind and version)
 */
public record StreamSummary(
    String stream,
    long count,
    long first,
    long last,
    Optional<Hash> lastLink,
    long firstTimeMillis,
    long lastTimeMillis,
    long payloadBytes,
    SortedMap<String, Long> manifests) {
  public StreamSummary {
    manifests = Collections.unmodifiableSortedMap(new TreeMap<>(manifests));
  }

  public static List<StreamSummary> of(RecordSource source) {
    return source.streams().stream().map(stream -> of(stream, source)).toList();
  }

  private static StreamSummary of(String stream, RecordSource source) {
    Count count = new Count();
    source.read(stream, 1, count);
    return new StreamSummary(
        stream,
        count.entries,
        count.first,
        count.last,
        count.newest.map(JournalRecord::link),
        count.firstTimeMillis,
        count.newest.map(JournalRecord::timeMillis).orElse(0L),
        count.payloadBytes,
        count.manifests);
  }

  private static final class Count implements RecordSource.Visitor {
    private long entries;
    private long first;
    private long last;
    private long firstTimeMillis;
    private long payloadBytes;
    private Optional<JournalRecord> newest = Optional.empty();
    private final SortedMap<String, Long> manifests = new TreeMap<>();

    @Override
    public boolean take(StoredEntry entry) {
      first = entries == 0 ? entry.sequence() : first;
      last = entry.sequence();
      entries++;
      newest =
          switch (entry) {
            case StoredEntry.Recorded recorded -> Optional.of(recorded.record());
            case StoredEntry.Unreadable unreadable -> Optional.empty();
          };
      newest.ifPresent(this::add);
      return true;
    }

    private void add(JournalRecord record) {
      firstTimeMillis = manifests.isEmpty() ? record.timeMillis() : firstTimeMillis;
      payloadBytes += record.payload().length();
      manifests.merge(record.manifest(), 1L, Long::sum);
    }
  }
}
