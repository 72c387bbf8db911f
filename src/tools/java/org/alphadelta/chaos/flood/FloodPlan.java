package org.alphadelta.chaos.flood;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The parameters of one run of {@code adn chaos flood}.
 *
 * @param seconds how long the block rate is measured during each flood. The rate without the flood
 *     is measured for equally long.
 * @param committee the number of validators, of which all but {@link #PROCESSES} are simulated
 * @param directory where the nodes' homes and logs are created
 */
public record FloodPlan(
    List<FloodKind> kinds,
    int seconds,
    long seed,
    long blockIntervalMillis,
    int committee,
    Path directory) {
  /** The number of validators that are real nodes. */
  static final int PROCESSES = 4;

  /** The value of {@code --kind} that selects every kind. */
  static final String EACH = "each";

  public FloodPlan {
    kinds = List.copyOf(kinds);
    checkArgument(
        !kinds.isEmpty() && seconds >= 1 && blockIntervalMillis >= 1,
        "a flood needs at least one kind, one second and a block interval of 1 ms, but got %s, %s,"
            + " %s",
        kinds,
        seconds,
        blockIntervalMillis);
  }

  /** Returns the command line that repeats this run. */
  String repeat() {
    String labels = kinds.stream().map(FloodKind::toString).collect(Collectors.joining(","));
    return "./adn chaos flood --kind %s --seconds %s --seed %s --block-interval-ms %s --committee %s"
        .formatted(labels, seconds, seed, blockIntervalMillis, committee);
  }
}
