package org.alphadelta.chaos.sim;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * A virtual clock in milliseconds that jumps from one event to the next. Events with the same time
 * run in the order in which they were scheduled.
 */
final class VirtualTime {
  private record Event(long at, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long now;
  private long scheduled;

  long now() {
    return now;
  }

  void after(long millis, Runnable action) {
    events.add(new Event(now + millis, scheduled++, action));
  }

  /** Runs the next event. Returns false if there is none. */
  boolean step() {
    Event next = events.poll();
    if (next == null) {
      return false;
    }
    now = next.at();
    next.action().run();
    return true;
  }
}
