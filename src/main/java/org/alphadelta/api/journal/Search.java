package org.alphadelta.api.journal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Finds one page of events, in either direction. The streams are merged by time, and a cause counts
 * as older than its effect. The search gives up after a fixed amount of reading, and the client
 * continues from the position that it has reached.
 */
final class Search {
  /** The search ends once it has read this many events. Each stream may add one segment. */
  static final int MAX_READ = 4_096;

  /** The same limit for the bytes of the events' payloads. */
  private static final long MAX_READ_BYTES = 4 << 20;

  record Found(String stream, StoredEntry entry) {}

  /** {@code searched} counts the events that were passed on the way to {@code next}. */
  record Page(List<Found> found, JournalCursor next, boolean more, long searched) {}

  private final Segments segments;
  private final EventCodecs codecs;
  private final EventCriteria selection;
  private final boolean isForward;
  private long read;
  private long readBytes;
  private long searched;

  Search(Segments segments, EventCodecs codecs, EventCriteria selection, boolean isForward) {
    this.segments = segments;
    this.codecs = codecs;
    this.selection = selection;
    this.isForward = isForward;
  }

  /** Returns up to {@code limit} events. {@code ends} has each stream's last sequence number. */
  Page run(SortedMap<String, Long> ends, JournalCursor start, int limit) {
    SortedMap<String, Long> reached = new TreeMap<>();
    List<Reader> open = new ArrayList<>();
    ends.forEach(
        (stream, end) -> {
          reached.put(stream, Math.min(start.of(stream), end));
          if (selection.includes(stream)) {
            open.add(new Reader(stream, Math.min(start.of(stream), end), end));
          }
        });
    List<Reader> all = List.copyOf(open);
    List<Found> found = new ArrayList<>();
    while (found.size() < limit && mayGoOn(open)) {
      open.removeIf(reader -> !reader.fill());
      if (!open.isEmpty()) {
        Reader reader = next(open);
        StoredEntry entry = reader.take();
        if (selection.matches(entry, codecs)) {
          found.add(new Found(reader.stream, entry));
        }
      }
    }
    all.forEach(reader -> reached.put(reader.stream, reader.older));
    boolean more = all.stream().anyMatch(Reader::hasMore);
    return new Page(found, new JournalCursor(reached), more, searched);
  }

  /** Events that are in memory already may still be used after the limit is reached. */
  private boolean mayGoOn(List<Reader> open) {
    return !open.isEmpty()
        && ((read < MAX_READ && readBytes < MAX_READ_BYTES)
            || open.stream().noneMatch(reader -> reader.buffer.isEmpty()));
  }

  private Reader next(List<Reader> open) {
    Comparator<Reader> byTime =
        Comparator.comparingLong(Reader::timeMillis).thenComparing(reader -> reader.stream);
    Reader next = Collections.min(open, isForward ? byTime : byTime.reversed());
    // The number of steps is limited, because the causes in a forged journal may form a cycle.
    for (int step = 0; step < open.size(); step++) {
      Reader chosen = next;
      Optional<Reader> sooner =
          open.stream()
              .filter(other -> isForward ? other.holdsCauseOf(chosen) : other.isCausedBy(chosen))
              .findFirst();
      if (sooner.isEmpty()) {
        break;
      }
      next = sooner.get();
    }
    return next;
  }

  /** The position in one stream, with the rest of the current segment. */
  private final class Reader {
    private final String stream;
    private final long first;
    private final long last;
    private final Deque<StoredEntry> buffer = new ArrayDeque<>();

    /** The sequence number of the last event before the position. */
    private long older;

    private Reader(String stream, long older, long last) {
      this.stream = stream;
      this.first = segments.first(stream);
      this.last = last;
      this.older = Math.max(older, first - 1);
    }

    private boolean hasMore() {
      return isForward ? older < last : older >= first;
    }

    /** Reads the next segment that may match, if necessary. Returns false at the stream's end. */
    private boolean fill() {
      while (buffer.isEmpty() && hasMore()) {
        long from = isForward ? older + 1 : Math.max(first, Segments.start(older));
        long rest = Segments.SIZE - 1 - (from - Segments.start(from));
        long to = isForward ? from + Math.min(last - from, rest) : older;
        if (segments.excludes(stream, from, selection)) {
          pass(to - from + 1);
        } else {
          List<StoredEntry> entries = segments.read(stream, from, to);
          buffer.addAll(isForward ? entries : entries.reversed());
          read += entries.size();
          Segments.records(entries).forEach(record -> readBytes += record.payload().length());
        }
      }
      return !buffer.isEmpty();
    }

    private StoredEntry take() {
      pass(1);
      return buffer.remove();
    }

    private void pass(long events) {
      older += isForward ? events : -events;
      searched += events;
    }

    /** An unreadable entry has no time, so it directly follows its neighbour. */
    private long timeMillis() {
      return Segments.record(buffer.element())
          .map(JournalRecord::timeMillis)
          .orElse(isForward ? 0 : Long.MAX_VALUE);
    }

    private Optional<EventId> cause() {
      return Segments.record(buffer.element()).flatMap(JournalRecord::cause);
    }

    private boolean holdsCauseOf(Reader other) {
      return other
          .cause()
          .filter(id -> id.stream().equals(stream) && id.sequence() > older)
          .isPresent();
    }

    private boolean isCausedBy(Reader other) {
      return cause().equals(Optional.of(new EventId(other.stream, other.older)));
    }
  }
}
