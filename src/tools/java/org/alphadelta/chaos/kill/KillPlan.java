package org.alphadelta.chaos.kill;

import java.nio.file.Path;

/**
 * The parameters of one run of {@code adn chaos kill}. The nodes' home directories and logs are
 * created in {@code directory}.
 */
public record KillPlan(
    int kills, int validators, long seed, long blockIntervalMillis, Path directory) {
  static final int FEWEST_VALIDATORS = 4;

  public KillPlan {
    if (kills < 1 || validators < FEWEST_VALIDATORS || blockIntervalMillis < 1) {
      throw new IllegalArgumentException(
          "expected at least 1 kill of at least "
              + FEWEST_VALIDATORS
              + " validators, found "
              + kills
              + " of "
              + validators
              + " every "
              + blockIntervalMillis
              + " ms");
    }
  }

  /** Returns the command line that repeats this run, apart from thread scheduling. */
  public String repeat() {
    return "./adn chaos kill --kills "
        + kills
        + " --validators "
        + validators
        + " --seed "
        + seed
        + " --block-interval-ms "
        + blockIntervalMillis;
  }
}
