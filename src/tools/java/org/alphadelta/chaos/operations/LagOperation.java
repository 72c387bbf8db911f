package org.alphadelta.chaos.operations;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code lag}. {@link Trading} has the steps of all operations with payments. */
final class LagOperation extends OperationType implements Operation, Drawable {
  LagOperation() {
    super(
        "lag",
        "Cuts an observer off from its peers until 'settle'. Clients still reach it.",
        Parameter.node());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        first.deployment().relays(),
        "Only an observer behind relays can lag. Remove 'network.relays'.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node())
        .or(() -> unless(now.isObserver(given.node()), given.node() + " is no observer"));
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.withForecast(
        now.forecast()
            .withTrading(true, Sets.union(now.forecast().lagging(), Set.of(given.node()))));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node())
        && now.isObserver(given.node())
        && now.deployment().relays()
        && !now.forecast().lagging().contains(given.node());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.trading().cutOffFromPeers(given.node());
  }
}
