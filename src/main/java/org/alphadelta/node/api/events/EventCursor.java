package org.alphadelta.node.api.events;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.Streams;

/**
 * How far a client has read in each source of events. Its text is the id of a server-sent event,
 * such as {@code alpha-testnet-g0=41,governor=7~1f0c9a44d2e07b35}, so the node keeps nothing for a
 * client.
 *
 * <p>A source is a numbered sequence of items, such as blocks or journal records. One item can
 * yield several events. While a client has only some of them, {@code SOURCE.part} counts those. In
 * a journal stream, each number has the hash of its item (see {@link Bookmark}).
 */
final class EventCursor {
  private static final int MAX_ENTRIES = 256;
  private static final String PART = ".part";

  /** The id that names no source. */
  private static final String BEGINNING = "0";

  private final SortedMap<String, Bookmark> seen = new TreeMap<>();

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  static EventCursor parse(String id) {
    EventCursor cursor = new EventCursor();
    if (id.equals(BEGINNING)) {
      return cursor;
    }
    for (String entry : id.split(",", MAX_ENTRIES)) {
      int sign = entry.indexOf('=');
      if (sign < 1) {
        throw new IllegalArgumentException("not of the form SOURCE=NUMBER");
      }
      cursor.seen.put(entry.substring(0, sign), Bookmark.parse(entry.substring(sign + 1)));
    }
    return cursor;
  }

  Set<String> sources() {
    return Collections.unmodifiableSet(seen.keySet());
  }

  /** Returns the number of the last item that the client has in full, or 0. */
  long lastCompleteItem(String source) {
    return bookmark(source).sequence();
  }

  private Bookmark bookmark(String source) {
    return seen.getOrDefault(source, Bookmark.of(0));
  }

  /** Returns the last item of which the client has any event. */
  Bookmark lastStartedItem(String source) {
    return sentEventsOfNextItem(source) == 0
        ? bookmark(source)
        : new Bookmark(lastCompleteItem(source) + 1, bookmark(partKey(source)).history());
  }

  /** Returns the sources that are streams of some journal. */
  Stream<String> streams() {
    return seen.keySet().stream()
        .filter(name -> Streams.isKnown(name) || !bookmark(name).history().isEmpty())
        .map(name -> name.endsWith(PART) ? name.substring(0, name.length() - PART.length()) : name);
  }

  private static String partKey(String source) {
    return source + PART;
  }

  /** Returns how many events of the next item the client has. */
  long sentEventsOfNextItem(String source) {
    return lastCompleteItem(partKey(source));
  }

  void moveTo(String source, long item) {
    moveTo(source, Bookmark.of(item));
  }

  void moveTo(String source, Bookmark item) {
    seen.put(source, item);
    seen.remove(partKey(source));
  }

  void markItemPartlySent(String source, Bookmark item, long part) {
    seen.put(partKey(source), new Bookmark(part, item.history()));
  }

  void forget(String source) {
    seen.remove(source);
    seen.remove(partKey(source));
  }

  @Override
  public String toString() {
    return seen.isEmpty()
        ? BEGINNING
        : seen.entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .collect(Collectors.joining(","));
  }
}
