package org.alphadelta.api.routes;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.Digits;

/**
 * How far a client has read in each source of events. Its text is the id of a server-sent event,
 * such as {@code alpha-testnet-g0=41,governor=7}, so the node keeps nothing for a client.
 *
 * <p>A source is a numbered sequence of items, such as blocks or journal records. One item can
 * yield several events. While a client has only some of them, {@code SOURCE.part} counts those.
 */
final class EventCursor {
  private static final int MAX_ENTRIES = 64;
  private static final String PART = ".part";

  /** The id that names no source. */
  private static final String BEGINNING = "0";

  private final SortedMap<String, Long> seen = new TreeMap<>();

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
      long number = Digits.toLong(entry.substring(sign + 1));
      if (sign < 1 || number < 0 || number == Long.MAX_VALUE) {
        throw new IllegalArgumentException("not of the form SOURCE=NUMBER");
      }
      cursor.seen.put(entry.substring(0, sign), number);
    }
    return cursor;
  }

  Set<String> sources() {
    return Collections.unmodifiableSet(seen.keySet());
  }

  /** Returns the number of the last item that the client has in full, or 0. */
  long of(String source) {
    return seen.getOrDefault(source, 0L);
  }

  /** Returns how many events of the next item the client has. */
  long part(String source) {
    return of(source + PART);
  }

  void moveTo(String source, long item) {
    seen.put(source, item);
    seen.remove(source + PART);
  }

  void moveWithin(String source, long part) {
    seen.put(source + PART, part);
  }

  void forget(String source) {
    seen.remove(source);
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
