package org.alphadelta.api.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.JournalViewApi.JournalDetailJson;
import org.alphadelta.api.json.JournalViewApi.JournalEntryJson;
import org.alphadelta.inspect.read.EventJson;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;

/** Describes journal events as JSON: briefly for a list, or with their causes and effects. */
record EventDetails(ServedJournal journal, Segments segments, EventCodecs codecs) {
  private static final int MAX_SENTENCE = 2_000;
  private static final int MAX_RELATED = 10;

  /** The largest payloads, in bytes, whose fields are shown in a list and for a single event. */
  private static final int MAX_LISTED_PAYLOAD = 16 << 10;

  private static final int MAX_PAYLOAD = 1 << 20;

  /** Describes an event for a list. */
  JournalEntryJson brief(String stream, StoredEntry entry, boolean withFields) {
    return entry(stream, entry, withFields ? MAX_LISTED_PAYLOAD : -1, MAX_SENTENCE);
  }

  /** Describes one event in full. Returns empty if the journal has no such number. */
  Optional<JournalDetailJson> detail(EventId id) {
    return segments.find(id).map(entry -> detail(id, entry));
  }

  private JournalDetailJson detail(EventId id, StoredEntry entry) {
    Optional<JournalRecord> record = Segments.record(entry);
    EventId before = new EventId(id.stream(), id.sequence() - 1);
    EventId after = new EventId(id.stream(), id.sequence() + 1);
    return new JournalDetailJson(
        entry(id.stream(), entry, MAX_PAYLOAD, MAX_PAYLOAD),
        record.map(JournalRecord::manifest),
        record.map(JournalRecord::link),
        record.map(JournalRecord::previous),
        record.map(found -> found.payload().length()),
        record.filter(found -> found.id().equals(id) && isLinked(found, before)).isPresent(),
        Optional.of(before.toString()).filter(any -> id.sequence() > segments.first(id.stream())),
        Optional.of(after.toString())
            .filter(any -> id.sequence() < journal.ends().getOrDefault(id.stream(), 0L)),
        causes(record.flatMap(JournalRecord::cause)),
        record.map(this::effects).orElse(List.of()));
  }

  private boolean isLinked(JournalRecord record, EventId before) {
    return record.link().equals(record.expectedLink())
        && ((record.sequence() == 1 && record.previous().equals(JournalRecord.NOTHING_BEFORE))
            || record(before).filter(found -> found.link().equals(record.previous())).isPresent());
  }

  private Optional<JournalRecord> record(EventId id) {
    return segments.find(id).flatMap(Segments::record);
  }

  private List<JournalEntryJson> causes(Optional<EventId> nearest) {
    List<JournalEntryJson> causes = new ArrayList<>();
    Optional<EventId> next = nearest;
    while (next.isPresent() && causes.size() < MAX_RELATED) {
      String stream = next.get().stream();
      Optional<StoredEntry> cause = segments.find(next.get());
      cause.ifPresent(entry -> causes.add(brief(stream, entry, false)));
      next = cause.flatMap(Segments::record).flatMap(JournalRecord::cause);
    }
    return causes;
  }

  /** Looks at the next two segments' worth of events in each stream. */
  private List<JournalEntryJson> effects(JournalRecord cause) {
    List<JournalEntryJson> effects = new ArrayList<>();
    if (cause.correlation().isEmpty()) {
      return effects;
    }
    journal
        .ends()
        .forEach(
            (stream, end) -> {
              long from =
                  stream.equals(cause.stream())
                      ? cause.sequence() + 1
                      : shortlyBefore(cause.timeMillis(), stream, end);
              for (StoredEntry entry : journal.read(stream, from, 2 * Segments.SIZE)) {
                Optional<EventId> named = Segments.record(entry).flatMap(JournalRecord::cause);
                if (named.equals(Optional.of(cause.id())) && effects.size() < MAX_RELATED) {
                  effects.add(brief(stream, entry, false));
                }
              }
            });
    return effects;
  }

  /** Finds by bisection a sequence number that is at most one segment before a time. */
  private long shortlyBefore(long timeMillis, String stream, long end) {
    long low = segments.first(stream);
    long high = end;
    while (high - low > Segments.SIZE) {
      long middle = low + (high - low) / 2;
      if (record(new EventId(stream, middle))
          .filter(r -> r.timeMillis() < timeMillis)
          .isPresent()) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private JournalEntryJson entry(
      String stream, StoredEntry entry, int maxPayload, int maxSentence) {
    Optional<JournalRecord> record = Segments.record(entry);
    Optional<EventReading> reading = record.map(codecs::read);
    String sentence =
        switch (entry) {
          case StoredEntry.Recorded recorded -> codecs.sentence(recorded.record());
          case StoredEntry.Unreadable lost -> "This event cannot be read: " + lost.why() + ".";
        };
    return new JournalEntryJson(
        new EventId(stream, entry.sequence()).toString(),
        stream,
        entry.sequence(),
        record.map(JournalRecord::timeMillis).orElse(0L),
        record.map(found -> EventCodecs.kind(found.manifest())).orElse(""),
        reading.map(EventDetails::label).orElse("unreadable"),
        cut(sentence, maxSentence),
        record.flatMap(codecs::subject).map(Object::toString),
        record.flatMap(JournalRecord::cause).map(Object::toString),
        record
            .filter(found -> found.payload().length() <= maxPayload)
            .flatMap(found -> reading)
            .flatMap(EventDetails::fields));
  }

  private static String cut(String text, int codePoints) {
    return text.codePointCount(0, text.length()) <= codePoints
        ? text
        : text.substring(0, text.offsetByCodePoints(0, codePoints)) + "...";
  }

  private static String label(EventReading reading) {
    return switch (reading) {
      case EventReading.Known known -> "known";
      case EventReading.Unknown unknown -> "unknown";
      case EventReading.Malformed malformed -> "malformed";
    };
  }

  private static Optional<Object> fields(EventReading reading) {
    return reading instanceof EventReading.Known known
        ? Optional.of(EventJson.of(known.event()))
        : Optional.empty();
  }
}
