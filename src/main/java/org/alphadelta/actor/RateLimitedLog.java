package org.alphadelta.actor;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.MonotonicClock;

/** A log line that others can cause as often as they like, and that is written once a minute. */
public final class RateLimitedLog {
  private static final Duration EVERY = Duration.ofMinutes(1);

  private final MonotonicClock clock;
  private final AtomicLong next;

  public RateLimitedLog(MonotonicClock clock) {
    this.clock = clock;
    this.next = new AtomicLong(clock.nanos());
  }

  /** True for the first caller of a minute. */
  public boolean isDue() {
    long now = clock.nanos();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + EVERY.toNanos());
  }
}
