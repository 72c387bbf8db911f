package org.alphadelta.journal.inspect.read;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;

/**
 * Merges the streams of a journal into the order in which their records were written, or into the
 * reverse. Records are sorted by timestamp. The clock may have been set back, so a record always
 * counts as newer than its cause, and than all records from before a handover. One page of each
 * stream is in memory at a time.
 *
 * <p>A <em>position</em> is a place between events. It has, for each stream, the sequence number of
 * the last event before that place.
 */
public final class Timeline implements Iterator<Timeline.Item> {
  /** The most records that are read from a stream at once. */
  public static final int PAGE = 500;

  private static final long PAGE_BYTES = 1024 * 1024;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** A single record, or a range of records that are missing or unreadable. */
  public sealed interface Item {
    /** Returns the place of the first record. */
    EventId at();

    /** Returns the sequence number of the last record. */
    default long last() {
      return at().sequence();
    }

    default Optional<JournalRecord> asRecord() {
      return this instanceof Recorded journaled
          ? Optional.of(journaled.record())
          : Optional.empty();
    }

    default Optional<EventId> cause() {
      return asRecord().flatMap(JournalRecord::cause);
    }

    default String sentence(EventCodecs codecs) {
      return switch (this) {
        case Recorded journaled -> codecs.describe(journaled.record());
        case Skipped skipped -> skipped.sentence();
      };
    }

    default Severity severity(EventCodecs codecs) {
      return asRecord().map(codecs::severity).orElse(Severity.CRITICAL);
    }

    static Item of(String stream, StoredEntry entry) {
      EventId at = new EventId(stream, entry.sequence());
      return switch (entry) {
        case StoredEntry.Recorded recorded -> new Recorded(at, recorded.record());
        case StoredEntry.Unreadable lost -> new Skipped(at, at.sequence(), lost.why());
      };
    }
  }

  public record Recorded(EventId at, JournalRecord record) implements Item {}

  /** A range of unreadable records, from {@code at} to {@code last} inclusive. */
  public record Skipped(EventId at, long last, String why) implements Item {
    public static Skipped missing(String stream, long first, long last) {
      return new Skipped(new EventId(stream, first), last, "the record is missing");
    }

    public String sentence() {
      return at + (last > at.sequence() ? " to " + last : "") + " cannot be read: " + why;
    }
  }

  private final RecordSource source;
  private final boolean isForward;
  private final SortedMap<String, Long> position;
  private final Map<String, Long> ends;
  private final List<Cursor> open = new ArrayList<>();

  private Timeline(
      RecordSource source, boolean isForward, Map<String, Long> start, Map<String, Long> ends) {
    this.source = source;
    this.isForward = isForward;
    this.position = new TreeMap<>(start);
    this.ends = ends;
    position.keySet().forEach(stream -> open.add(new Cursor(stream)));
  }

  /** Reads whole streams, oldest first. */
  public static Timeline of(RecordSource source, List<String> streams) {
    return forwardFrom(source, Maps.toMap(streams, stream -> 0L), Map.of());
  }

  /** Like {@link #of}, beginning with what these streams held before a handover. */
  public static Timeline withEarlier(RecordSource source, List<String> streams) {
    return of(
        source,
        source.streams().stream()
            .filter(name -> streams.contains(Streams.storedName(name)))
            .toList());
  }

  /** Like {@link #of}, but reads only the landmarks of what lies before a horizon. */
  public static Timeline skippingPast(RecordSource source, List<String> streams, Horizon horizon) {
    Timeline timeline =
        forwardFrom(
            source,
            Maps.toMap(streams, stream -> horizon.findPast(source, stream).last()),
            Map.of());
    for (Cursor cursor : timeline.open) {
      for (long sequence : horizon.findPast(source, cursor.stream).landmarks()) {
        source
            .find(new EventId(cursor.stream, sequence))
            .ifPresent(entry -> cursor.items.add(Item.of(cursor.stream, entry)));
      }
    }
    return timeline;
  }

  /** Returns the records that may be about a proposal, a change or a genesis, oldest first. */
  public static Stream<JournalRecord> recordsWithSubjects(RecordSource source) {
    return of(
            source,
            Streams.withoutAudit(source.streams()).stream()
                .filter(stream -> !Streams.is(stream, Streams.NODE))
                .toList())
        .records();
  }

  /** Reads all streams but the audit, oldest first. */
  public static Timeline withoutAudit(RecordSource source) {
    return of(source, Streams.withoutAudit(source.streams()));
  }

  /**
   * Reads the streams of a position from there on, oldest first.
   *
   * @param ends the last sequence numbers to read; a stream without one is read to its end
   */
  public static Timeline forwardFrom(
      RecordSource source, Map<String, Long> position, Map<String, Long> ends) {
    return new Timeline(source, true, position, ends);
  }

  /** Reads the streams of a position from there back, newest first. */
  public static Timeline backwardFrom(RecordSource source, Map<String, Long> position) {
    return new Timeline(source, false, position, Map.of());
  }

  /** Returns every readable record outside the audit, oldest first. */
  public static Stream<JournalRecord> recordsWithoutAudit(RecordSource source) {
    return withoutAudit(source).records();
  }

  /** Formats a record's time in UTC, with milliseconds. */
  public static String formatTime(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  /** Returns the remaining items, which are read on demand. */
  public Stream<Item> items() {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(this, 0), false);
  }

  public Stream<JournalRecord> records() {
    return items().flatMap(item -> item.asRecord().stream());
  }

  /** Visits the remaining events that this build can decode. */
  public void forEachEvent(EventCodecs codecs, BiConsumer<JournalRecord, Canonical> visitor) {
    records()
        .forEachOrdered(
            record -> {
              if (codecs.decode(record) instanceof EventReading.Known known) {
                visitor.accept(record, known.event());
              }
            });
  }

  /** Returns the position that the returned items have led to. */
  public SortedMap<String, Long> position() {
    return new TreeMap<>(position);
  }

  /** Returns whether {@link #next} has an item without reading the source. */
  public boolean hasBufferedItem() {
    return !open.isEmpty() && open.stream().noneMatch(cursor -> cursor.items.isEmpty());
  }

  @Override
  public boolean hasNext() {
    open.removeIf(cursor -> !cursor.tryFill());
    return !open.isEmpty();
  }

  @Override
  public Item next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    Item item = nextCursor().items.remove();
    if (isForward) {
      position.merge(item.at().stream(), item.last(), Math::max); // a landmark lies behind it
    } else {
      position.put(item.at().stream(), item.at().sequence() - 1);
    }
    return item;
  }

  private Cursor nextCursor() {
    Comparator<Cursor> byTime =
        Comparator.comparing((Cursor cursor) -> !Streams.isEarlier(cursor.stream))
            .thenComparingLong(Cursor::nextTimeMillis)
            .thenComparing(cursor -> cursor.stream);
    Cursor next = Collections.min(open, isForward ? byTime : byTime.reversed());
    // The number of steps is limited, because the causes in a forged journal may form a cycle.
    for (int step = 0; step < open.size(); step++) {
      Cursor chosen = next;
      Optional<Cursor> sooner =
          open.stream()
              .filter(
                  other -> isForward ? other.hasUnreadCauseOf(chosen) : other.isCausedBy(chosen))
              .findFirst();
      if (sooner.isEmpty()) {
        break;
      }
      next = sooner.get();
    }
    return next;
  }

  /** The unread items of one stream's current page. */
  private final class Cursor {
    private final String stream;
    private final Deque<Item> items = new ArrayDeque<>();
    private boolean hasEnded;

    private Cursor(String stream) {
      this.stream = stream;
    }

    /** Reads the next page if necessary. Returns false at the end of the stream. */
    private boolean tryFill() {
      if (items.isEmpty() && !hasEnded) {
        long older = position.getOrDefault(stream, 0L);
        if (isForward) {
          long last = ends.getOrDefault(stream, Long.MAX_VALUE);
          Page page = new Page(stream, older + 1, last, PAGE_BYTES);
          items.addAll(
              page.read(source, Math.min(last, source.storedSequenceCounter(stream).orElse(0))));
          hasEnded = !page.isFull();
        } else {
          Page page = new Page(stream, Math.max(1, older - PAGE + 1), older, Long.MAX_VALUE);
          items.addAll(page.read(source, older).reversed());
        }
      }
      return !items.isEmpty();
    }

    /** Unreadable records have no time, so they directly follow their neighbour. */
    private long nextTimeMillis() {
      return items
          .element()
          .asRecord()
          .map(JournalRecord::timeMillis)
          .orElse(isForward ? 0 : Long.MAX_VALUE);
    }

    private Optional<EventId> nextCause() {
      return items.element().cause();
    }

    private boolean hasUnreadCauseOf(Cursor other) {
      EventId first = items.element().at();
      return other
          .nextCause()
          .filter(id -> id.stream().equals(stream) && id.sequence() >= first.sequence())
          .isPresent();
    }

    private boolean isCausedBy(Cursor other) {
      return nextCause().equals(Optional.of(other.items.element().at()));
    }
  }

  /** Consecutive items of one stream, which include its gaps. */
  private static final class Page {
    private final List<Item> items = new ArrayList<>();
    private final String stream;
    private final long last;
    private long next;
    private long freeBytes;

    private Page(String stream, long first, long last, long maxBytes) {
      this.stream = stream;
      this.next = first;
      this.last = last;
      this.freeBytes = maxBytes;
    }

    /**
     * Reads the page. Records up to number {@code expected} count as missing if they are absent.
     */
    private List<Item> read(RecordSource source, long expected) {
      if (next <= last) {
        source.read(stream, next, entry -> entry.sequence() <= last && add(entry));
      }
      if (!isFull() && next <= expected) {
        items.add(Skipped.missing(stream, next, expected));
      }
      return items;
    }

    private boolean add(StoredEntry entry) {
      if (entry.sequence() > next) {
        items.add(Skipped.missing(stream, next, entry.sequence() - 1));
      }
      items.add(Item.of(stream, entry));
      next = entry.sequence() + 1;
      freeBytes -= entry.asRecord().map(record -> record.payload().length()).orElse(0);
      return next <= last && !isFull();
    }

    private boolean isFull() {
      return items.size() >= PAGE || freeBytes <= 0;
    }
  }
}
