package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code pay}. {@link Trading} has the steps of all operations with payments. */
final class PayOperation extends OperationType implements Operation, Drawable {
  PayOperation() {
    super(
        "pay",
        "Makes equal deposits on both chains through a node, without idempotency keys, with a new one and with all earlier ones. Some must be refused. One payer goes on until 'settle', and repeats commands that time out or are killed.",
        Parameter.node(),
        Parameter.optional(
            "admin",
            Parameter.Type.FLAG,
            "Also orders payments on the admin ports of all the validator's machines, until 'settle'."));
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.withForecast(now.forecast().withTrading(true, now.forecast().lagging()));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node());
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.maybeSet(2, "admin", drawing.chooseSubject());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    if (given.flag("admin")) {
      operator.trading().startOrders(given.node(), operator.number());
    }
    operator.trading().sendDepositsAndWait(given.node(), operator.number());
  }
}
