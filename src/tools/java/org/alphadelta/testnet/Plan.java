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
  /**
   * The lowest value that {@code --max-resident-mb} accepts. A node cannot run in less memory, so a
   * lower limit must be a mistake.
   */
  private static final long LEAST_RESIDENT_MIB = 64;

  private static final long RESIDENT_MIB = 400;

  /**
   * Returns a plan for commands that only set up or extend a test network and do not run the
   * upgrade scenario.
   */
  static Plan withoutRun(ChainParameterFlags numbers) {
    return new Plan(Optional.empty(), new Scenario(), true, 0, numbers, RESIDENT_MIB, 0);
  }

  /**
   * Returns whether the test itself triggers the blocks of the chains before the upgrade (see
   * {@link SourcePace}). This is false if the user has set {@code --keep} or a block interval.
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
    if (scenario.changesValidators() && until.isPresent()) {
      lines.add("--change-validators cannot be combined with --until.");
    }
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
