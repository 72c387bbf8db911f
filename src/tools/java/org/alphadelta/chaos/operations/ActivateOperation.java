package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Forecast;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code activate}. */
final class ActivateOperation extends OperationType implements Operation, Drawable {
  ActivateOperation() {
    super(
        "activate",
        "Runs until all proposed upgrades are decided, and every running Yes voter signs the new chains.");
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    Forecast forecast = now.forecast();
    if (!now.hasQuorum()) {
      return OperationOutcome.STALLED;
    }
    if (forecast.upgrade().isPresent()) {
      return forecast.isUpgrading() ? OperationOutcome.DONE : OperationOutcome.REJECTED;
    }
    return forecast.hasNoPendingProposal() ? OperationOutcome.SKIPPED : OperationOutcome.DONE;
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.withForecast(now.forecast().withUpgrade(now.forecast().upgrade(), 0))
        .afterActivationHeight();
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return !now.forecast().hasNoPendingProposal();
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return Arguments.NONE;
  }

  @Override
  public void perform(Operator operator, Arguments given) {

    operator.governance().awaitActivation();
  }
}
