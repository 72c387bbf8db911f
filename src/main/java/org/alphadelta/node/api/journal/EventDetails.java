package org.alphadelta.node.api.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.EventJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.read.Timeline.Item;
import org.alphadelta.node.api.json.JournalViewApi.JournalDetailJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalEntryJson;

/**
 * Describes journal events as JSON: briefly for a list, or with their causes and effects.
 *
 * @param ends the last sequence number of each stream
 */
record EventDetails(RecordSource records, Map<String, Long> ends, EventCodecs codecs) {
  private static final int MAX_SENTENCE = 2_000;
  private static final int MAX_RELATED = 10;

  /** The largest payloads, in bytes, whose fields are shown in a list and for a single event. */
  private static final int MAX_LISTED_PAYLOAD = 16 << 10;

  private static final int MAX_PAYLOAD = 1 << 20;

  /** Describes an event for a list. */
  JournalEntryJson toListEntry(Item item, boolean withFields) {
    return toEntryJson(item, withFields ? MAX_LISTED_PAYLOAD : -1, MAX_SENTENCE);
  }

  /** Describes one event in full. Returns empty if the journal has no such number. */
  Optional<JournalDetailJson> readDetail(EventId id) {
    return find(id).map(this::readDetail);
  }

  private JournalDetailJson readDetail(Item item) {
    EventId id = item.at();
    Optional<JournalRecord> record = item.asRecord();
    EventId before = new EventId(id.stream(), id.sequence() - 1);
    EventId after = new EventId(id.stream(), id.sequence() + 1);
    return new JournalDetailJson(
        toEntryJson(item, MAX_PAYLOAD, MAX_PAYLOAD),
        record.map(JournalRecord::manifest),
        record.map(JournalRecord::link),
        record.map(JournalRecord::previous),
        record.map(found -> found.payload().length()),
        record
            .filter(found -> found.id().equals(id) && hasValidHashLink(found, before))
            .isPresent(),
        Optional.of(before).filter(this::exists).map(EventId::toString),
        Optional.of(after).filter(this::exists).map(EventId::toString),
        readCauses(item),
        record.map(found -> readEffects(id, found)).orElse(List.of()));
  }

  private boolean exists(EventId id) {
    return id.sequence() >= 1 && id.sequence() <= ends.getOrDefault(id.stream(), 0L);
  }

  private Optional<Item> find(EventId id) {
    if (!exists(id)) {
      return Optional.empty();
    }
    Item missing = Timeline.Skipped.missing(id.stream(), id.sequence(), id.sequence());
    return Optional.of(records.find(id).map(entry -> Item.of(id.stream(), entry)).orElse(missing));
  }

  private boolean hasValidHashLink(JournalRecord record, EventId before) {
    Optional<Hash> previous =
        exists(before)
            ? find(before).flatMap(Item::asRecord).map(JournalRecord::link)
            : Optional.of(JournalRecord.NOTHING_BEFORE);
    return record.link().equals(record.expectedLink())
        && previous.equals(Optional.of(record.previous()));
  }

  private List<JournalEntryJson> readCauses(Item effect) {
    List<JournalEntryJson> causes = new ArrayList<>();
    Optional<Item> next = findCause(effect);
    while (next.isPresent() && causes.size() < MAX_RELATED) {
      causes.add(toListEntry(next.get(), false));
      next = findCause(next.get());
    }
    return causes;
  }

  private Optional<Item> findCause(Item effect) {
    return effect.cause().flatMap(this::find);
  }

  /** Looks at one page of each stream, from about the time of the cause. */
  private List<JournalEntryJson> readEffects(EventId id, JournalRecord cause) {
    List<JournalEntryJson> effects = new ArrayList<>();
    if (cause.correlation().isEmpty() || !cause.id().equals(id)) {
      return effects;
    }
    for (String stream : ends.keySet()) {
      long from =
          stream.equals(id.stream())
              ? cause.sequence() + 1
              : searchSequenceBefore(cause.timeMillis(), stream);
      for (StoredEntry entry : records.readPage(stream, from, Timeline.PAGE)) {
        Optional<EventId> named = entry.asRecord().flatMap(JournalRecord::cause);
        if (named.equals(Optional.of(cause.id())) && effects.size() < MAX_RELATED) {
          effects.add(toListEntry(Item.of(stream, entry), false));
        }
      }
    }
    return effects;
  }

  /** Finds by bisection a sequence number that is at most half a page before a time. */
  private long searchSequenceBefore(long timeMillis, String stream) {
    long low = 1;
    long high = ends.getOrDefault(stream, 0L);
    while (high - low > Timeline.PAGE / 2) {
      long middle = low + (high - low) / 2;
      Optional<JournalRecord> record = find(new EventId(stream, middle)).flatMap(Item::asRecord);
      if (record.filter(found -> found.timeMillis() < timeMillis).isPresent()) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private JournalEntryJson toEntryJson(Item item, int maxPayload, int maxSentence) {
    Optional<JournalRecord> record = item.asRecord();
    Optional<EventReading> reading = record.map(codecs::decode);
    return new JournalEntryJson(
        item.at().toString(),
        item.at().stream(),
        item.at().sequence(),
        record.map(JournalRecord::timeMillis).orElse(0L),
        record.map(codecs::occurredMillis).orElse(0L),
        record.map(found -> EventCodecs.kindOf(found.manifest())).orElse(""),
        item.severity(codecs),
        reading.map(EventReading::label).orElse("unreadable"),
        truncate(item.sentence(codecs), maxSentence),
        record.flatMap(JournalRecord::correlation).map(Object::toString),
        item.cause().map(Object::toString),
        record
            .filter(found -> found.payload().length() <= maxPayload)
            .flatMap(found -> reading)
            .flatMap(EventDetails::decodedFields));
  }

  private static String truncate(String text, int codePoints) {
    return text.codePointCount(0, text.length()) <= codePoints
        ? text
        : text.substring(0, text.offsetByCodePoints(0, codePoints)) + "...";
  }

  private static Optional<Object> decodedFields(EventReading reading) {
    return reading instanceof EventReading.Known known
        ? Optional.of(EventJson.of(known.event()))
        : Optional.empty();
  }
}
