package org.alphadelta.node.swap;

import java.time.Duration;

/**
 * Computes the delay between retries of an unfinished upgrade. The delay doubles from one second up
 * to one minute. A retry may rebuild the genesis, which is slow for a large one, so the delay is
 * also at least 50 times as long as the last attempt took.
 */
final class RetryBackoff {
  static final Duration FIRST = Duration.ofSeconds(1);
  static final Duration LONGEST = Duration.ofMinutes(1);

  /**
   * The delay before a retry is at least this many times as long as the last attempt took. Retries
   * therefore use at most about 2 % of the time.
   */
  private static final int SHARE = 50;

  private Duration next = FIRST;

  /** Resets the delay to its minimum. Call this when an upgrade has made progress. */
  void reset() {
    next = FIRST;
  }

  /**
   * Returns the delay before the next retry, and doubles the delay for the retry after it. {@code
   * took} is the duration of the last attempt; a slow attempt lengthens the delay.
   */
  Duration nextDelay(Duration took) {
    Duration pause = next;
    next = min(next.multipliedBy(2), LONGEST);
    Duration least = minimumDelay(took);
    return pause.compareTo(least) < 0 ? least : pause;
  }

  /**
   * Returns the minimum delay before an upgrade is retried. It is {@link #SHARE} times {@code
   * took}, the duration of the last attempt.
   */
  static Duration minimumDelay(Duration took) {
    return took.multipliedBy(SHARE);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
