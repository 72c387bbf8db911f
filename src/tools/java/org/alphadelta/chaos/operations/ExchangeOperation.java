package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The operation {@code exchange}. {@link Trading} has the steps of all operations with payments.
 */
final class ExchangeOperation extends OperationType implements Operation, Drawable {
  ExchangeOperation() {
    super(
        "exchange",
        "Lets an exchange credit deposits from a node until 'settle', and orders withdrawals there. It turns to other nodes after an error.",
        Parameter.node());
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
  public void perform(Operator operator, Arguments given) {
    operator.trading().startExchange(given.node(), operator.number());
  }
}
