package org.alphadelta.chaos.search;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Scenario;

/** Runs and checks scenarios. */
@FunctionalInterface
public interface Runner {
  /**
   * Runs a scenario until it ends or violates a property. In the simulator, the same scenario must
   * always give the same result.
   *
   * @param reader receives the history
   * @param cancelled ends the run early. The result then means nothing.
   */
  Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled);

  /** Returns whether a user could run this scenario from a file. */
  default boolean accepts(Scenario scenario) {
    return true;
  }

  /** Returns how many runs may go on side by side. */
  default int atOnce() {
    return 1;
  }
}
