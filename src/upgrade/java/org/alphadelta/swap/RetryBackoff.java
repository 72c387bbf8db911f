package org.alphadelta.swap;

import java.time.Duration;

/**
 * The delay between retries of unfinished upgrades. It doubles up to a limit. It is also always
 * much longer than the last check took, because that time grows with the genesis.
 */
final class RetryBackoff {
  static final Duration FIRST = Duration.ofSeconds(1);
  static final Duration LONGEST = Duration.ofMinutes(1);

  /** The delay is at least this many times the duration of the last check. */
  private static final int SHARE = 50;

  private Duration next = FIRST;

  /** Resets the delay to its minimum. Call this when an upgrade has made progress. */
  void reset() {
    next = FIRST;
  }

  /** Returns the next delay, given how long the last check took. */
  Duration next(Duration took) {
    Duration pause = next;
    next = shorter(next.multipliedBy(2), LONGEST);
    Duration least = least(took);
    return pause.compareTo(least) < 0 ? least : pause;
  }

  /** Returns the shortest allowed delay after a check that took this long. */
  static Duration least(Duration took) {
    return took.multipliedBy(SHARE);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
