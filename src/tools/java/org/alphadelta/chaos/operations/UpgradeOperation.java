package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code upgrade}. */
final class UpgradeOperation extends ProposingOperation {
  UpgradeOperation() {
    super(
        "upgrade",
        "Does 'propose' and then 'activate'. An upgrade to mainnet is a handover.",
        true);
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return expectedAfterDecision(given, now);
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.forecast().hasNoPendingProposal() && now.pair().next().isPresent();
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.governance().proposeAndAwaitUpgrade(operator.operation());
  }
}
