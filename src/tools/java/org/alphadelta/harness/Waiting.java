package org.alphadelta.harness;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions that can be observed from outside. */
public final class Waiting {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private Waiting() {}

  /** Whether the condition became true in time. */
  public static boolean until(Duration patience, BooleanSupplier condition) {
    return until(patience, LOOK_AGAIN, condition);
  }

  /** Like the other, with this pause between two looks. */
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
