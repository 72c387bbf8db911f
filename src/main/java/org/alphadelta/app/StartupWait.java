package org.alphadelta.app;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.core.MonotonicClock;

/**
 * Waits a short time for something that a starting node needs, so that the node also starts without
 * a service manager that would restart it.
 *
 * @param say receives one line if there is a wait
 */
record StartupWait(MonotonicClock clock, Consumer<String> say) {
  static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(100);

  StartupWait(Consumer<String> say) {
    this(MonotonicClock.system(), say);
  }

  /**
   * Returns when {@code ready} holds or {@link #LIMIT} has passed. The caller's own check then
   * reports what is still missing.
   *
   * @param obstacle a clause that says why the node waits
   */
  void awaitOrTimeOut(BooleanSupplier ready, String obstacle) {
    if (ready.getAsBoolean()) {
      return;
    }
    say.accept(obstacle + ". Waiting up to " + LIMIT.toSeconds() + " s.");
    long start = clock.millis();
    while (!ready.getAsBoolean() && clock.millis() - start < LIMIT.toMillis()) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
