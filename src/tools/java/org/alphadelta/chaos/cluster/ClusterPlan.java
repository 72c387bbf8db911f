package org.alphadelta.chaos.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The parameters of one run of {@code adn chaos cluster}, which injects faults into a validator
 * that runs on several machines.
 *
 * @param faults the faults to inject; each occurs once before any is repeated
 * @param pause how long a paused machine stays suspended
 * @param transfers whether to send transfers, which trigger blocks before the block interval ends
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

  /** Returns the faults in the order in which they are injected. The seed determines the order. */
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

  /** Returns the command line that repeats this run, apart from thread scheduling. */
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
