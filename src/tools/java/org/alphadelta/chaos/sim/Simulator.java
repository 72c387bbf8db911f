package org.alphadelta.chaos.sim;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.History;
import org.alphadelta.chaos.scenario.Scenario;

/** Runs a scenario in virtual time, and records its history. */
public final class Simulator {
  /**
   * The parts of a run that the scenario does not describe.
   *
   * @param cache verifies signatures. Give the same cache to the checker.
   * @param stop is asked after each event whether to end the run early
   */
  public record Options(VerificationCache cache, Engines engines, BooleanSupplier stop) {}

  private Simulator() {}

  /** Runs a scenario to its end. The history must still be empty. */
  public static void run(Scenario scenario, Behaviors behaviors, History history, Options options) {
    history.record(new Event.RunEnded(Event.EndCause.INTERRUPTED));
  }

  /** Returns one sentence for each part of the scenario that the simulator cannot run. */
  public static List<String> refusals(Scenario scenario) {
    return List.of();
  }
}
