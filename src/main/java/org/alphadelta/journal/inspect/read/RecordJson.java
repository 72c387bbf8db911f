package org.alphadelta.journal.inspect.read;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a journal record to JSON and back. The JSON includes the raw payload, so that a client
 * can verify the record hashes without decoding any event.
 */
public final class RecordJson {
  private RecordJson() {}

  /**
   * Converts a journal record to JSON for display. The JSON has the record's stored fields and a
   * readable time. If this build can decode the event, the JSON also has the event's fields and a
   * one-sentence description.
   */
  public static ObjectNode toDisplayJson(JournalRecord record, EventCodecs codecs) {
    ObjectNode json = toExportJson(record);
    json.put("time", Instant.ofEpochMilli(record.timeMillis()).toString());
    switch (codecs.decode(record)) {
      case EventReading.Known known -> {
        json.put("sentence", known.sentence());
        json.set("event", EventJson.of(known.event()));
      }
      case EventReading.Unknown unknown -> json.put("unreadable", "no codec in this build");
      case EventReading.Malformed malformed -> json.put("unreadable", malformed.why());
    }
    return json;
  }

  /**
   * Like {@link #toDisplayJson(JournalRecord, EventCodecs)}, with the event's time, type and
   * severity.
   */
  public static ObjectNode toDisplayJson(Timeline.Recorded recorded, EventCodecs codecs) {
    ObjectNode json =
        toDisplayJson(recorded.record(), codecs).put("stream", recorded.at().stream());
    return putEventTime(json, codecs.occurredMillis(recorded.record()))
        .put("type", EventCodecs.kindOf(recorded.record().manifest()))
        .put("severity", recorded.severity(codecs).label());
  }

  private static ObjectNode putEventTime(ObjectNode json, long millis) {
    return json.put("occurred", Timeline.formatTime(millis))
        .put("occurred_millis", Long.toString(millis));
  }

  private static ObjectNode toDisplayJson(MergedTimeline.Line line) {
    MergedTimeline.Copy copy = line.firstCopy();
    ObjectNode json =
        switch (copy.item()) {
          case Timeline.Recorded recorded ->
              putEventTime(toDisplayJson(recorded, copy.origin().codecs()), line.occurredMillis());
          case Timeline.Skipped(EventId at, long last, String why) ->
              JsonNodeFactory.instance
                  .objectNode()
                  .put("stream", at.stream())
                  .put("sequence", Long.toString(at.sequence()))
                  .put("last", Long.toString(last))
                  .put("unreadable", why);
        };
    return json.put("severity", line.severity().label())
        .put("origin", copy.origin().name())
        .put("origins", String.join(",", new TreeSet<>(line.journalNames())))
        .put("disputed", line.isDisputed());
  }

  /**
   * Converts a line for tools such as jq. All numbers but credits are JSON numbers, and nothing is
   * nested: {@code event.cast.ballot} becomes {@code event_cast_ballot}. A list of plain values is
   * joined with commas, and one of objects is numbered from 0.
   *
   * @param names validators' names by their keys in hexadecimal; a field with such a key gets a
   *     sibling {@code _name}
   */
  public static ObjectNode toFlatJson(MergedTimeline.Line line, Map<String, String> names) {
    ObjectNode json = toDisplayJson(line);
    Timeline.Item item = line.firstCopy().item();
    json.put("sequence", item.at().sequence());
    switch (item) {
      case Timeline.Recorded(EventId at, JournalRecord record) -> {
        json.put("time_millis", record.timeMillis()).put("occurred_millis", line.occurredMillis());
        if (line.firstCopy().origin().codecs().decode(record) instanceof EventReading.Known known) {
          json.set("event", EventJson.renderWithNumericLongs(known.event()));
        }
      }
      case Timeline.Skipped skipped -> json.put("last", skipped.last());
    }
    ObjectNode flat = json.objectNode();
    json.forEachEntry((key, value) -> flatten(key, value, names, flat));
    return flat;
  }

  private static void flatten(
      String path, JsonNode value, Map<String, String> names, ObjectNode flat) {
    if (value.isObject()) {
      value.forEachEntry((key, inner) -> flatten(path + "_" + key, inner, names, flat));
    } else if (value.path(0).isContainer()) {
      for (int i = 0; i < value.size(); i++) {
        flatten(path + "_" + i, value.path(i), names, flat);
      }
    } else {
      List<String> texts =
          value.isArray()
              ? value.valueStream().map(one -> one.asString("null")).toList()
              : List.of(value.asString(""));
      flat.set(path, value.isArray() ? flat.stringNode(String.join(",", texts)) : value);
      if (texts.stream().anyMatch(names::containsKey)) {
        flat.put(
            path + "_name",
            String.join(",", texts.stream().map(key -> names.getOrDefault(key, key)).toList()));
      }
    }
  }

  /**
   * Converts a journal record to JSON for an export. The JSON has only the record's stored fields,
   * without the decoded event, so that every build of adn produces the same output. The keys are
   * sorted and the values are texts, so {@code toString} gives canonical JSON (RFC 8785).
   */
  public static ObjectNode toExportJson(JournalRecord record) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    record.cause().ifPresent(event -> json.put("cause", event.toString()));
    record.correlation().ifPresent(subject -> json.put("correlation", subject.toString()));
    json.put("link", record.link().hex());
    json.put("manifest", record.manifest());
    json.put("payload", record.payload().hex());
    json.put("previous", record.previous().hex());
    json.put("sequence", Long.toString(record.sequence()));
    json.put("stream", record.stream());
    json.put("time_millis", Long.toString(record.timeMillis()));
    return json;
  }

  /**
   * Parses the JSON of a record. Fields that {@link #toDisplayJson} adds for users are ignored.
   *
   * @throws IllegalArgumentException if a field is missing or malformed
   */
  public static JournalRecord parse(JsonNode json) {
    return new JournalRecord(
        requireText(json, "stream"),
        requireNumber(json, "sequence"),
        Hash.ofHex(requireText(json, "previous")),
        requireText(json, "manifest"),
        Bytes.ofHex(requireText(json, "payload")),
        requireNumber(json, "time_millis"),
        Hash.ofHex(requireText(json, "link")),
        findText(json, "correlation").map(Correlation::parse),
        findText(json, "cause").map(EventId::parse));
  }

  private static Optional<String> findText(JsonNode json, String field) {
    return json.has(field) ? Optional.of(requireText(json, field)) : Optional.empty();
  }

  private static long requireNumber(JsonNode json, String field) {
    try {
      return Digits.toLong(requireText(json, field));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "found '" + requireText(json, field) + "' in " + field + ", expected a number", e);
    }
  }

  private static String requireText(JsonNode json, String field) {
    JsonNode value = json.get(field);
    if (value == null || !value.isString()) {
      throw new IllegalArgumentException("the record has no string field named " + field);
    }
    return value.stringValue();
  }
}
