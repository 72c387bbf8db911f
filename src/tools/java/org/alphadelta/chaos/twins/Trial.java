package org.alphadelta.chaos.twins;

import java.util.Optional;
import org.alphadelta.chaos.search.Campaign;
import org.alphadelta.chaos.search.ScenarioGenerator;
import org.alphadelta.chaos.sim.Engines;

/**
 * Lets a unit test run the simulator or the Twins test with a consensus engine of its own, and
 * returns the first failure.
 */
public final class Trial {
  private Trial() {}

  /**
   * Runs the simulation for one seed with the given consensus engines. Returns the first safety
   * violation, or else the first liveness failure, or empty if there is neither.
   */
  public static Optional<String> simulate(long seed, int heights, Engines engines) {
    return new Campaign(ScenarioGenerator.Shape.plain(heights), engines)
        .run(seed, entry -> {}).troubles().stream().findFirst();
  }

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
