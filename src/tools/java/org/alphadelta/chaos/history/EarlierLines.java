package org.alphadelta.chaos.history;

import static org.alphadelta.chaos.history.HistoryJson.BYTES;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a history file short: a line refers to the messages and the long byte strings of earlier
 * lines. The writer and the reader forget in the same order, so the writer repeats whatever the
 * reader has forgotten.
 */
final class EarlierLines {
  /** Names a byte string. The line that introduces the string has its bytes too. */
  private static final String SHA256 = "sha256";

  /** The id of an earlier message, which stands in the place of that message. */
  private static final String SENT_ID = "sent_id";

  /** A vote or a status is not worth a reference. */
  private static final int INLINE_CHARACTERS = 256;

  private static final long MAX_CHARACTERS = 48 << 20;
  private static final int MAX_MESSAGES = 20_000;

  private final SequencedMap<String, String> bodies = new LinkedHashMap<>();
  private final SequencedMap<Long, Event.MessageSent> messages = new LinkedHashMap<>();
  private long characters;

  /** Returns the fields of the next line. */
  ObjectNode encodeNext(Event event) {
    ObjectNode line = HistoryJson.objectWithEventName(event);
    if (event instanceof Event.MessageDelivered(Event.MessageSent sent)
        && sent.equals(messages.get(sent.id()))) {
      Transmission message = sent.transmission();
      return line.put(SENT_ID, sent.id()).put("from", message.from()).put("to", message.to());
    }
    remember(event);
    line.setAll(HistoryJson.toJson(event));
    for (JsonNode holder : line.findParents(BYTES)) {
      String body = holder.path(BYTES).asString("");
      if (body.length() > INLINE_CHARACTERS && holder instanceof ObjectNode value) {
        String name = Sha256.plain(Bytes.utf8(body)).hex();
        value.put(SHA256, name);
        if (bodies.containsKey(name)) {
          value.remove(BYTES);
        } else {
          remember(name, body);
        }
      }
    }
    return line;
  }

  /**
   * Returns the event of the next line.
   *
   * @throws IllegalArgumentException if a field is malformed, or refers to a missing line
   */
  Event decodeNext(ObjectNode line) {
    if (line.has(SENT_ID)) {
      return new Event.MessageDelivered(requireKnown(messages, line.path(SENT_ID).asLong(0)));
    }
    for (JsonNode holder : line.findParents(SHA256)) {
      String name = holder.path(SHA256).asString("");
      if (holder.has(BYTES)) {
        remember(name, holder.path(BYTES).asString(""));
      } else {
        ((ObjectNode) holder).put(BYTES, requireKnown(bodies, name));
      }
    }
    Event event = HistoryJson.toEvent(line);
    remember(event);
    return event;
  }

  private static <K, V> V requireKnown(SequencedMap<K, V> known, K key) {
    V value = known.get(key);
    if (value == null) {
      throw new IllegalArgumentException("it refers to a missing line");
    }
    return value;
  }

  private void remember(Event event) {
    if (event instanceof Event.MessageSent sent) {
      messages.putLast(sent.id(), sent);
      if (messages.size() > MAX_MESSAGES) {
        messages.pollFirstEntry();
      }
    }
  }

  private void remember(String name, String body) {
    if (bodies.putLast(name, body) == null) {
      characters += body.length();
    }
    while (characters > MAX_CHARACTERS && bodies.size() > 1) {
      characters -= bodies.pollFirstEntry().getValue().length();
    }
  }
}
