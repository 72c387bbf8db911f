package org.alphadelta.chaos.operations;

import java.util.Set;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code settle}. {@link Trading} has the steps of all operations with payments. */
final class SettleOperation extends OperationType implements Operation, Drawable {
  SettleOperation() {
    super(
        "settle",
        "Ends all lags, waits for all payments, and lets the exchange reconcile its ledger.");
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.withForecast(now.forecast().withTrading(false, Set.of()));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.forecast().hasNoPendingProposal() && now.forecast().trades();
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return Arguments.NONE;
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.trading().finishPaymentsAndReconcile();
  }
}
