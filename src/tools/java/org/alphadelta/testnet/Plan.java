package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parameters of a run: its last step, networks and votes, numbers and limits, and whether it is
 * left running. {@code seed} makes the choices that do not depend on keys or ports.
 */
record Plan(
    Optional<ScenarioStep> until,
    Scenario scenario,
    boolean keep,
    long seed,
    ChainParameterFlags numbers,
    long maxResidentMib,
    long maxSeconds) {
  /** A JVM with an actor system cannot be smaller, so a lower limit is a mistake. */
  private static final long LEAST_RESIDENT_MIB = 64;

  private static final long RESIDENT_MIB = 400;

  /** The plan of a command that starts no scenario. */
  static Plan withoutRun(ChainParameterFlags numbers) {
    return new Plan(Optional.empty(), new Scenario(), true, 0, numbers, RESIDENT_MIB, 0);
  }

  /**
   * Returns whether the run drives the source chains, see {@link SourcePace}. A network that is
   * kept must run by itself.
   */
  boolean isPaced() {
    return !keep && !numbers.hasBlockInterval();
  }

  /** Whether a step is part of this run. */
  boolean includes(ScenarioStep step) {
    return until.isEmpty() || step.compareTo(until.get()) <= 0;
  }

  /** Contradictions, one line each. */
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
