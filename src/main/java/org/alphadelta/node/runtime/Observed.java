package org.alphadelta.node.runtime;

import java.util.List;
import org.alphadelta.core.codec.Canonical;

/**
 * An event with the time for its record. That is when the node observed it, however long the event
 * then waits for a disk.
 *
 * @param atMillis milliseconds since 1970 on this machine's clock
 */
public record Observed<E extends Canonical>(E event, long atMillis) {
  /** Gives all events the same time. */
  public static <E extends Canonical> List<Observed<E>> allAt(
      List<? extends E> events, long atMillis) {
    return events.stream().map(event -> new Observed<E>(event, atMillis)).toList();
  }
}
