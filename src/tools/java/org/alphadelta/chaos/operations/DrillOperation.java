package org.alphadelta.chaos.operations;

import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code drill}. {@link Drill} has its steps. */
final class DrillOperation extends OperationType implements Operation, Drawable {
  DrillOperation() {
    super(
        "drill",
        "Stops validators until the margin and then the quorum is lost, and starts them again. The others must raise the right alarms.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return unless(now.open().isEmpty(), "an upgrade is proposed");
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.forecast().hasNoPendingProposal() && !now.forecast().trades();
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.clients().setAlphaTransfersPaused(true);
    try {
      new Drill(operator).perform(operator.draws());
    } finally {
      operator.clients().setAlphaTransfersPaused(false);
    }
  }
}
