package org.alphadelta.swap;

import java.time.Duration;

/**
 * The pause before unfinished upgrades are looked at again. It doubles each time up to a limit, and
 * is always long compared to the work of a look, which grows with the genesis.
 */
final class RetryBackoff {
  static final Duration FIRST = Duration.ofSeconds(1);
  static final Duration LONGEST = Duration.ofMinutes(1);

  /** Looking takes at most one part in so many of the time. */
  private static final int SHARE = 50;

  private Duration next = FIRST;

  /** Something has changed: the next look follows soon. */
  void reset() {
    next = FIRST;
  }

  /** The pause from now on; {@code took}: how long the last look took. */
  Duration next(Duration took) {
    Duration pause = next;
    next = shorter(next.multipliedBy(2), LONGEST);
    Duration least = least(took);
    return pause.compareTo(least) < 0 ? least : pause;
  }

  /** The shortest pause after a look that took so long. */
  static Duration least(Duration took) {
    return took.multipliedBy(SHARE);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
