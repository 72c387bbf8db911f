package org.alphadelta.chaos.engine;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.alphadelta.chaos.history.Scheduler;

/**
 * A virtual clock in milliseconds that jumps from one event to the next. Events with the same time
 * run in the order in which they were scheduled.
 */
final class VirtualTime implements Scheduler {
  private record Event(long at, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long now;
  private long scheduled;

  long now() {
    return now;
  }

  @Override
  public long nowMillis() {
    return now;
  }

  @Override
  public void schedule(long millis, Runnable action) {
    events.add(new Event(now + Math.max(0, millis), scheduled++, action));
  }

  /** Runs the next event. Returns false if there is none up to this time. */
  boolean tryRunNextEvent(long limitMillis) {
    Event next = events.poll();
    if (next == null || next.at() > limitMillis) {
      now = limitMillis;
      return false;
    }
    now = next.at();
    next.action().run();
    return true;
  }
}
