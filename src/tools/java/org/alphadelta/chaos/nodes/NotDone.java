package org.alphadelta.chaos.nodes;

import org.alphadelta.chaos.scenario.OperationOutcome;

/**
 * Ends an operation with another outcome than {@link OperationOutcome#DONE}. The message is the
 * reason.
 */
final class NotDone extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final OperationOutcome outcome;

  NotDone(OperationOutcome outcome, String reason) {
    super(reason);
    this.outcome = outcome;
  }

  static NotDone mistake(String advice) {
    return new NotDone(OperationOutcome.MISTAKEN, advice);
  }

  static NotDone stalled() {
    return new NotDone(
        OperationOutcome.STALLED, "too few validators run, so the chains make no blocks");
  }

  OperationOutcome outcome() {
    return outcome;
  }
}
