package org.alphadelta.inspect.read;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Merges the streams of a journal into the order in which their records were written. Records are
 * sorted by timestamp. The clock may have been set back, so a record that names another record as
 * its cause is always placed after that record. Only a few thousand records per stream are in
 * memory at a time.
 */
public final class Timeline {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final int PAGE = 4_000;
  private static final long PAGE_BYTES = 1024 * 1024;

  /**
   * One element of the timeline: either a single journal record, or a range of records that are
   * missing or unreadable.
   */
  public sealed interface Item {
    /**
     * Returns the id of this journal record. For a range of missing or unreadable records, returns
     * the id of the first.
     */
    EventId at();

    /**
     * Returns the sequence number of this journal record. For a range of missing or unreadable
     * records, returns the number of the last.
     */
    long last();
  }

  public record Told(JournalRecord record) implements Item {
    @Override
    public long last() {
      return record.sequence();
    }

    @Override
    public EventId at() {
      return record.id();
    }
  }

  /** A range of unreadable records, from {@code at} to {@code last} inclusive. */
  public record Skipped(EventId at, long last, String why) implements Item {

    public String sentence() {
      return at + (last > at.sequence() ? " to " + last : "") + " cannot be read: " + why;
    }
  }

  /**
   * Receives the journal's records, and the gaps between them, in time order. Returns false to stop
   * reading.
   */
  public interface Visitor {
    boolean take(Item item);
  }

  private final RecordSource source;
  private final List<Cursor> open = new ArrayList<>();

  private Timeline(RecordSource source) {
    this.source = source;
  }

  /** Formats a record's time in UTC, with milliseconds. */
  public static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  /** Visits every readable record. */
  public static void records(RecordSource source, Consumer<JournalRecord> visitor) {
    read(
        source,
        source.streams(),
        item -> {
          if (item instanceof Told told) {
            visitor.accept(told.record());
          }
          return true;
        });
  }

  /** Visits the given streams from their beginning. */
  public static void read(RecordSource source, List<String> streams, Visitor visitor) {
    SortedMap<String, Long> from = new TreeMap<>();
    streams.forEach(stream -> from.put(stream, 1L));
    read(source, from, visitor);
  }

  /**
   * Visits the records of several journal streams, merged in time order. {@code from} maps the name
   * of each stream to the first sequence number to read.
   */
  public static void read(RecordSource source, Map<String, Long> from, Visitor visitor) {
    Timeline timeline = new Timeline(source);
    from.forEach((stream, first) -> timeline.add(timeline.new Cursor(stream, first)));
    boolean more = true;
    while (more && !timeline.open.isEmpty()) {
      Cursor next = timeline.next();
      Item item = next.items.remove();
      timeline.open.remove(next);
      timeline.add(next);
      more = visitor.take(item);
    }
  }

  private void add(Cursor cursor) {
    if (cursor.fill()) {
      open.add(cursor);
    }
  }

  private Cursor next() {
    Cursor next =
        open.stream()
            .min(Comparator.comparingLong(Cursor::time).thenComparing(cursor -> cursor.stream))
            .orElseThrow();
    // Follow at most one cause per stream, because the causes in a forged journal may form a
    // cycle.
    for (int i = 0; i < open.size(); i++) {
      Optional<Cursor> cause = next.cause().flatMap(this::waiting);
      if (cause.isEmpty()) {
        return next;
      }
      next = cause.get();
    }
    return next;
  }

  /**
   * Returns the cursor of the stream that contains the record {@code cause}, or empty if that
   * record has already been visited. This is used to visit a record before any record that names it
   * as its cause.
   */
  private Optional<Cursor> waiting(EventId cause) {
    return open.stream()
        .filter(cursor -> cursor.stream.equals(cause.stream()))
        .filter(cursor -> cursor.items.element().at().sequence() <= cause.sequence())
        .findFirst();
  }

  /** The read position in one journal stream, with a buffer of the stream's next records. */
  private final class Cursor {
    private final String stream;
    private final Deque<Item> items = new ArrayDeque<>();
    private long next;
    private long time;
    private boolean ended;

    private Cursor(String stream, long first) {
      this.stream = stream;
      this.next = first;
    }

    /** Reads the next page if the buffer is empty. Returns whether there are more items. */
    private boolean fill() {
      if (items.isEmpty() && !ended) {
        long[] bytes = {0};
        ended = true;
        source.read(
            stream,
            next,
            entry -> {
              bytes[0] += take(entry);
              ended = items.size() < PAGE && bytes[0] < PAGE_BYTES;
              return ended;
            });
        long highest = source.highest(stream).orElse(0);
        if (ended && highest >= next) {
          skip(highest, "the end of the stream is missing");
        }
      }
      return !items.isEmpty();
    }

    private long take(StoredEntry entry) {
      if (entry.sequence() > next) {
        skip(entry.sequence() - 1, "the record is missing");
      }
      switch (entry) {
        case StoredEntry.Recorded(long sequence, JournalRecord record) -> {
          items.add(new Told(record));
          next = sequence + 1;
          return record.payload().length();
        }
        case StoredEntry.Unreadable(long sequence, String why) -> {
          skip(sequence, why);
          return 0;
        }
      }
    }

    private void skip(long last, String why) {
      items.add(new Skipped(new EventId(stream, next), last, why));
      next = last + 1;
    }

    /**
     * Returns the timestamp by which this stream's next record is sorted. A range of missing or
     * unreadable records has no timestamp, so it gets the time of the previous record.
     */
    private long time() {
      if (items.element() instanceof Told told) {
        time = told.record().timeMillis();
      }
      return time;
    }

    private Optional<EventId> cause() {
      return items.element() instanceof Told told ? told.record().cause() : Optional.empty();
    }
  }
}
