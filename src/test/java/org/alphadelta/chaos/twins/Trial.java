package org.alphadelta.chaos.twins;

import java.util.Optional;
import org.alphadelta.chaos.sim.Engines;

/**
 * Lets a unit test run the Twins test with a consensus engine of its own, and returns the first
 * failure.
 */
public final class Trial {
  private Trial() {}

  /**
   * Runs every {@code step}th schedule of the Twins test and returns the first failure, if any. A
   * schedule is one choice of proposers and network partitions.
   */
  public static Optional<String> twins(int step, Engines engines) {
    Twins.World world = new Twins.World(engines);
    int tried = 0;
    for (int number = 0; number < TwinSchedule.ALL; number += step) {
      tried++;
      Twins.Outcome outcome = Twins.run(world, number);
      if (!outcome.violations().isEmpty() || !outcome.decided()) {
        String what =
            outcome.violations().isEmpty() ? "undecided" : outcome.violations().getFirst();
        return Optional.of(tried + " schedules: " + what);
      }
    }
    return Optional.empty();
  }
}
