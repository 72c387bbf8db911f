package org.alphadelta.chaos.scenario;

import java.util.EnumSet;
import java.util.Set;
import org.alphadelta.core.Labeled;

/** How an operation of a scenario has ended. The scenario goes on after all but the last two. */
public enum OperationOutcome implements Labeled {
  DONE,
  /** A node has refused a command for good. */
  REFUSED,
  /** An upgrade had too few votes at its activation height. */
  REJECTED,
  /** Another change or upgrade was approved first. */
  LAPSED,
  /** A change had too few votes at the end of its voting period. */
  EXPIRED,
  /** The operation needs blocks, and the operators run too few validators. */
  STALLED,
  /** The operators had no command to type. */
  SKIPPED,
  /** A command has failed, or the operators have waited in vain. */
  FAILED,
  /** The scenario file or the runner is wrong. */
  MISTAKEN;

  /**
   * Returns the outcomes after which a scenario goes on, and which a scenario may therefore expect.
   */
  public static Set<OperationOutcome> expectable() {
    return EnumSet.complementOf(EnumSet.of(FAILED, MISTAKEN));
  }
}
