package org.alphadelta.actor;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.MonotonicClock;

/** Limits a log line to once a minute, for lines that peers can trigger at will. */
public final class RateLimitedLog {
  private static final Duration EVERY = Duration.ofMinutes(1);

  private final MonotonicClock clock;
  private final AtomicLong next;

  public RateLimitedLog(MonotonicClock clock) {
    this.clock = clock;
    this.next = new AtomicLong(clock.nanos());
  }

  /** Returns true if the line may be logged now, which happens at most once a minute. */
  public boolean isDue() {
    long now = clock.nanos();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + EVERY.toNanos());
  }
}
