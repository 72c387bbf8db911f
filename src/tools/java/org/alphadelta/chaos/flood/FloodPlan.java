package org.alphadelta.chaos.flood;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Parameters of a flood: its kinds in turn, the duration of each burst and of the silence between,
 * and the directory of the homes.
 */
public record FloodPlan(
    List<FloodKind> kinds, int seconds, long seed, long blockIntervalMillis, Path directory) {
  /** Names all kinds in turn. */
  static final String EACH = "each";

  public FloodPlan {
    kinds = List.copyOf(kinds);
    if (kinds.isEmpty() || seconds < 1 || blockIntervalMillis < 1) {
      throw new IllegalArgumentException(
          "expected at least 1 kind, 1 second and 1 millisecond, found "
              + kinds
              + ", "
              + seconds
              + ", "
              + blockIntervalMillis);
    }
  }

  /** The command line that repeats it. */
  String repeat() {
    return "./adn chaos flood --kind "
        + kinds.stream().map(FloodKind::toString).collect(Collectors.joining(","))
        + " --seconds "
        + seconds
        + " --seed "
        + seed
        + " --block-interval-ms "
        + blockIntervalMillis;
  }
}
