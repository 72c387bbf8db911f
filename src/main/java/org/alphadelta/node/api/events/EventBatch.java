package org.alphadelta.node.api.events;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.node.api.json.EventApi.GapEventJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;

/** The text of some server-sent events for one client, and the position that they reach. */
final class EventBatch {
  /**
   * One source adds events until it has this many characters in the batch. A busy source therefore
   * cannot starve the others, and a client that does not read ties up little memory.
   */
  private static final int SHARE_CHARS = 12 * 1024;

  private final Set<Topic> topics;
  private final EventCursor cursor;
  private final StringBuilder text = new StringBuilder();
  private String sentId = "";
  private int shareEnd = SHARE_CHARS;

  record Event(Topic topic, Record data) {}

  EventBatch(Set<Topic> topics, EventCursor cursor) {
    this.topics = topics;
    this.cursor = cursor;
  }

  EventCursor cursor() {
    return cursor;
  }

  boolean wants(Topic topic) {
    return topics.contains(topic);
  }

  /** Makes room for the next source. */
  void resetPerSourceSizeLimit() {
    shareEnd = text.length() + SHARE_CHARS;
  }

  /**
   * Adds the events of a source's next item, as far as there is room and the client lacks them.
   *
   * @return whether the client now has the whole item
   */
  boolean add(String source, long item, int count, IntFunction<Event> events) {
    return add(source, Bookmark.of(item), count, events);
  }

  boolean add(String source, Bookmark item, int count, IntFunction<Event> events) {
    for (long next = cursor.sentEventsOfNextItem(source); next < count; next++) {
      if (text.length() >= shareEnd) {
        return false;
      }
      if (next + 1 < count) {
        cursor.markItemPartlySent(source, item, next + 1);
      } else {
        cursor.moveTo(source, item);
      }
      Event event = events.apply((int) next);
      write(event.topic().label(), event.data());
    }
    cursor.moveTo(source, item);
    return true;
  }

  /** Skips the items up to {@code item}, which the node does not have, and tells the client. */
  void skipWithGapEvent(String source, long item, List<Topic> affected, String sentence) {
    cursor.moveTo(source, item);
    writeGapEvent(affected, sentence);
  }

  /** Tells the client that its cursor has jumped. */
  void writeGapEvent(List<Topic> affected, String sentence) {
    write("gap", new GapEventJson(affected.stream().filter(this::wants).toList(), sentence));
  }

  /** Gives a new client its first id. Some clients ignore an id that comes without data. */
  void writePositionEvent() {
    write("position", Map.of());
  }

  private void write(String type, Object data) {
    sentId = cursor.toString();
    text.append("event: ").append(type).append("\nid: ").append(sentId);
    text.append("\ndata: ").append(Json.write(data).utf8()).append("\n\n");
  }

  /** Returns the events, and the new id if items without wanted events have followed them. */
  Bytes bytes() {
    String id = cursor.toString();
    return Bytes.utf8(id.equals(sentId) ? text.toString() : text + "id: " + id + "\n\n");
  }
}
