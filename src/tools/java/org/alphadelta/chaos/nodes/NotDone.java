package org.alphadelta.chaos.nodes;

import org.alphadelta.chaos.scenario.OperationOutcome;

/**
 * Ends an operation with another outcome than {@link OperationOutcome#DONE}. The message is the
 * reason.
 */
public final class NotDone extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final OperationOutcome outcome;

  public NotDone(OperationOutcome outcome, String reason) {
    super(reason);
    this.outcome = outcome;
  }

  public static NotDone mistake(String advice) {
    return new NotDone(OperationOutcome.MISTAKEN, advice);
  }

  public static NotDone stalled() {
    return new NotDone(
        OperationOutcome.STALLED, "too few validators run, so the chains make no blocks");
  }

  public OperationOutcome outcome() {
    return outcome;
  }
}
