package org.alphadelta.chaos.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Parameters of a run against one clustered validator.
 *
 * @param faults of which each comes once before any comes again
 * @param pause how long a paused machine stands still
 * @param transfers whether some are sent; each makes a block before the interval is over
 */
record ClusterPlan(
    int rounds,
    long seed,
    List<MachineFault> faults,
    Duration pause,
    long blockIntervalMillis,
    boolean transfers,
    Path directory) {
  ClusterPlan {
    faults = List.copyOf(faults);
  }

  /** The faults of all rounds. */
  List<MachineFault> order() {
    Random random = new Random(seed);
    List<MachineFault> order = new ArrayList<>();
    while (order.size() < rounds) {
      List<MachineFault> all = new ArrayList<>(faults);
      Collections.shuffle(all, random);
      order.addAll(all);
    }
    return order.subList(0, rounds);
  }

  /** The command line that repeats it, apart from this machine's scheduling. */
  String repeat() {
    return "./adn chaos cluster --rounds "
        + rounds
        + " --seed "
        + seed
        + " --faults "
        + String.join(",", faults.stream().map(MachineFault::toString).toList())
        + " --pause-seconds "
        + pause.toSeconds()
        + " --block-interval-ms "
        + blockIntervalMillis
        + (transfers ? "" : " --idle");
  }
}
