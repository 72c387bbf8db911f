package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parameters of a run. {@code seed} determines every random choice except keys and ports. */
record Plan(
    Optional<ScenarioStep> until,
    Scenario scenario,
    boolean keep,
    long seed,
    ChainParameterFlags numbers,
    long maxResidentMib,
    long maxSeconds) {
  /** A node cannot run in less memory, so a lower limit is a mistake. */
  private static final long LEAST_RESIDENT_MIB = 64;

  private static final long RESIDENT_MIB = 400;

  /** Returns the plan for a command that runs no scenario. */
  static Plan withoutRun(ChainParameterFlags numbers) {
    return new Plan(Optional.empty(), new Scenario(), true, 0, numbers, RESIDENT_MIB, 0);
  }

  /**
   * Returns whether the run controls block production on the source chains (see {@link
   * SourcePace}). It does not if the network is to keep running afterwards.
   */
  boolean isPaced() {
    return !keep && !numbers.hasBlockInterval();
  }

  /** Returns whether this run includes the step. */
  boolean includes(ScenarioStep step) {
    return until.isEmpty() || step.compareTo(until.get()) <= 0;
  }

  /** Returns one error line for each invalid or contradictory option. */
  List<String> impossible() {
    List<String> lines = new ArrayList<>(scenario.impossible());
    lines.addAll(numbers.impossible(scenario.size()));
    if (maxResidentMib < LEAST_RESIDENT_MIB) {
      lines.add(
          "--max-resident-mb: found "
              + maxResidentMib
              + ", expected at least "
              + LEAST_RESIDENT_MIB);
    }
    if (maxSeconds < 0) {
      lines.add("--max-seconds: found " + maxSeconds + ", expected 0 (no limit) or more");
    }
    return lines;
  }
}
