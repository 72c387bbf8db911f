package org.alphadelta.chaos.operations;

import java.util.Set;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code settle}. {@link Trading} has the steps of all operations with payments. */
final class SettleOperation implements Operation {

  @Override
  public String name() {
    return "settle";
  }

  @Override
  public String description() {
    return "Ends all lags, waits for all payments, and lets the exchange reconcile its ledger.";
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(Trait.NEEDS_BLOCKS, Trait.PAYS, Trait.AWAITS_NO_BLOCKS);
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
