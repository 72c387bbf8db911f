package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code pay}. {@link Trading} has the steps of all operations with payments. */
final class PayOperation implements Operation {

  @Override
  public String name() {
    return "pay";
  }

  @Override
  public String description() {
    return "Makes equal deposits on both chains through a node, without idempotency keys, with a new one and with all earlier ones. Some must be refused. One payer goes on until 'settle'.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.node(),
        Parameter.optional(
            "admin",
            Parameter.Type.FLAG,
            "Also orders payments on the validator's admin ports, now and during each 'wait' or 'fail-over' that follows directly."));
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
  public Arguments draw(Drawing drawing) {
    return drawing.maybeSet(2, "admin", drawing.chooseSubject(this));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    if (given.flag("admin")) {
      operator.trading().payroll().startPaymentsIfGuaranteed(given.node(), operator.number());
    }
    operator.trading().sendDepositsAndWait(given.node(), operator.number());
  }
}
