package org.alphadelta.core;

/**
 * A clock for intervals and deadlines. Unlike the wall clock, it never jumps. Its values are
 * meaningless outside this process.
 */
@FunctionalInterface
public interface MonotonicClock {
  /**
   * Returns nanoseconds since an arbitrary origin. The value may be negative, so compare only
   * differences.
   */
  long nanos();

  /** Returns milliseconds since the origin of {@link #nanos}. */
  default long millis() {
    return Math.floorDiv(nanos(), 1_000_000L);
  }

  static MonotonicClock system() {
    return System::nanoTime;
  }
}
