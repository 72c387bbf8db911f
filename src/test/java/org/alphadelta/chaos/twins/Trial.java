package org.alphadelta.chaos.twins;

import java.util.Optional;
import org.alphadelta.chaos.engine.Engines;

/** Runs the Twins test, also on the edited code of a seeded bug. */
public final class Trial {
  private Trial() {}

  /** Runs every {@code step}th {@link TwinSchedule}, and returns the first failure. */
  public static Optional<String> twins(int step, Engines engines) {
    Twins.World world = new Twins.World(engines);
    for (int number = 0; number < TwinSchedule.ALL; number += step) {
      Twins.Outcome outcome = Twins.run(world, number);
      if (!outcome.violations().isEmpty() || !outcome.decided()) {
        String what =
            outcome.violations().isEmpty() ? "undecided" : outcome.violations().getFirst();
        return Optional.of("schedule " + number + ": " + what);
      }
    }
    return Optional.empty();
  }
}
