package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/**
 * The operation {@code exchange}. {@link Trading} has the steps of all operations with payments.
 */
final class ExchangeOperation implements Operation {

  @Override
  public String name() {
    return "exchange";
  }

  @Override
  public String description() {
    return "Lets an exchange credit deposits from a node until 'settle', and orders withdrawals there. It turns to other nodes after an error.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(Parameter.node());
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(
        Trait.NEEDS_BLOCKS,
        Trait.IN_BACKGROUND,
        Trait.PAYS,
        Trait.KEEPS_LAG,
        Trait.AWAITS_NO_BLOCKS);
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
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
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node());
  }

  @Override
  public boolean isCompletedBy(Arguments given, OperationCall later) {
    return later.type() instanceof SettleOperation;
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.trading().startExchange(given.node(), operator.number());
  }
}
