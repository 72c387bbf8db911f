package org.alphadelta.harness;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling it until it holds or a timeout passes. */
public final class Waiting {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private Waiting() {}

  /** Polls a condition and returns whether it became true in time. */
  public static boolean until(Duration patience, BooleanSupplier condition) {
    return until(patience, POLL_INTERVAL, condition);
  }

  /** Polls a condition at the interval {@code pause} and returns whether it became true in time. */
  public static boolean until(Duration patience, Duration pause, BooleanSupplier condition) {
    long end = System.nanoTime() + patience.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }
}
