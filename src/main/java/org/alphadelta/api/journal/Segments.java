package org.alphadelta.api.journal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Reads a journal in segments of {@value #SIZE} events, and remembers the times, types and subjects
 * of each whole segment that it has read. Later searches skip the segments that cannot match. Such
 * a summary never expires, because events never change. It takes less than a kilobyte.
 */
final class Segments {
  static final int SIZE = 256;

  private final ServedJournal journal;
  private final Map<String, Long> firsts = new ConcurrentHashMap<>();

  /** The summaries, by the id of the segment's first event. */
  private final Map<EventId, Summary> summaries = new ConcurrentHashMap<>();

  Segments(ServedJournal journal) {
    this.journal = journal;
  }

  /** Returns the first sequence number of the segment that contains {@code sequence}. */
  static long start(long sequence) {
    return (sequence - 1) / SIZE * SIZE + 1;
  }

  /** Returns the first sequence number of an existing stream: 1, unless it was pruned. */
  long first(String stream) {
    Long known = firsts.get(stream);
    if (known != null) {
      return known;
    }
    long first =
        records(journal.read(stream, 1, 1)).stream()
            .filter(record -> record.sequence() == 1)
            .mapToLong(JournalRecord::sequence)
            .findFirst()
            .orElse(1);
    firsts.put(stream, first);
    return first;
  }

  /** Returns whether the segment that contains this event is known to have no wanted event. */
  boolean excludes(String stream, long sequence, EventCriteria selection) {
    Summary summary = summaries.get(new EventId(stream, start(sequence)));
    return summary != null && !summary.mayMatch(selection);
  }

  /** Returns one entry for each number from {@code from} to {@code last}, also if it is missing. */
  List<StoredEntry> read(String stream, long from, long last) {
    int count = (int) (last - from + 1);
    List<StoredEntry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(new StoredEntry.Unreadable(from + i, "the record is missing"));
    }
    for (StoredEntry entry : journal.read(stream, from, count)) {
      if (entry.sequence() >= from && entry.sequence() <= last) {
        entries.set((int) (entry.sequence() - from), entry);
      }
    }
    List<JournalRecord> records = records(entries);
    if (from == start(from) && records.size() == SIZE) {
      summaries.computeIfAbsent(
          new EventId(stream, from), id -> new Summary(records, journal.codecs()));
    }
    return entries;
  }

  /** Returns the entry with this id, or empty if the journal has no such number. */
  Optional<StoredEntry> find(EventId id) {
    long sequence = id.sequence();
    boolean exists =
        sequence >= 1
            && sequence <= journal.ends().getOrDefault(id.stream(), 0L)
            && sequence >= first(id.stream());
    return exists
        ? Optional.of(read(id.stream(), sequence, sequence).getFirst())
        : Optional.empty();
  }

  /** Returns the readable records among these entries. */
  static List<JournalRecord> records(List<StoredEntry> entries) {
    return entries.stream().flatMap(entry -> record(entry).stream()).toList();
  }

  static Optional<JournalRecord> record(StoredEntry entry) {
    return entry instanceof StoredEntry.Recorded recorded
        ? Optional.of(recorded.record())
        : Optional.empty();
  }

  private static final class Summary {
    private final LongSummaryStatistics times;
    private final Set<String> types;

    /** The first digits of each subject, sorted. */
    private final int[] subjects;

    private Summary(List<JournalRecord> records, EventCodecs codecs) {
      times = records.stream().mapToLong(JournalRecord::timeMillis).summaryStatistics();
      types =
          records.stream()
              .map(record -> EventCodecs.kind(record.manifest()))
              .collect(Collectors.toUnmodifiableSet());
      subjects =
          records.stream()
              .flatMap(record -> codecs.subject(record).stream())
              .mapToInt(subject -> prefix(subject.id().hex()))
              .distinct()
              .sorted()
              .toArray();
    }

    private boolean mayMatch(EventCriteria wanted) {
      return times.getMax() >= wanted.sinceMillis()
          && times.getMin() <= wanted.untilMillis()
          && (wanted.types().isEmpty() || !Collections.disjoint(types, wanted.types()))
          && (wanted.subject().isEmpty()
              || Arrays.binarySearch(subjects, prefix(wanted.subject())) >= 0);
    }

    private static int prefix(String hex) {
      return HexFormat.fromHexDigits(hex, 0, EventCriteria.MIN_SUBJECT_DIGITS);
    }
  }
}
