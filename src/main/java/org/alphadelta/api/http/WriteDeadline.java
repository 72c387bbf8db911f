package org.alphadelta.api.http;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.MonotonicClock;

/**
 * The deadline of a write to one client, for which sockets have no time-out. A timer stays set
 * after a write, because setting one for each answer would wake its thread each time.
 */
final class WriteDeadline {
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("http-deadlines").factory());

  static {
    TIMER.setRemoveOnCancelPolicy(true);
  }

  private final Duration least;
  private final MonotonicClock clock;
  private final Runnable missed;
  private OptionalLong dueNanos = OptionalLong.empty();
  private Optional<Future<?>> timer = Optional.empty();

  /** No write has less time than {@code least}; {@code missed} runs on the timer's thread. */
  WriteDeadline(Duration least, MonotonicClock clock, Runnable missed) {
    this.least = least;
    this.clock = clock;
    this.missed = missed;
  }

  synchronized void begin(Duration limit) {
    dueNanos = OptionalLong.of(clock.nanos() + limit.toNanos());
    if (timer.isEmpty()) {
      lookAfter(least.toNanos());
    }
  }

  synchronized void end() {
    dueNanos = OptionalLong.empty();
  }

  /** The connection has ended, and no timer keeps it in memory. */
  synchronized void close() {
    timer.ifPresent(set -> set.cancel(false));
  }

  private void lookAfter(long nanos) {
    timer = Optional.of(TIMER.schedule(this::look, nanos, TimeUnit.NANOSECONDS));
  }

  private synchronized void look() {
    timer = Optional.empty();
    if (dueNanos.isEmpty()) {
      return;
    }
    long left = dueNanos.getAsLong() - clock.nanos();
    if (left <= 0) {
      missed.run();
    } else {
      lookAfter(Math.min(left, least.toNanos()));
    }
  }
}
