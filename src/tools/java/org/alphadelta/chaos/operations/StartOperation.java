package org.alphadelta.chaos.operations;

import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code start}. */
final class StartOperation extends OperationType implements Operation, Drawable {
  StartOperation() {
    super(
        "start",
        "Starts a stopped node, which must catch up.",
        Parameter.node(),
        Parameter.optional(
            "without-parameters",
            Parameter.Type.FLAG,
            "Deletes its parameter files of an upgrade first."));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return unless(now.stopped().contains(given.node()), given.node() + " already runs");
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return now.afterStart(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.stopped().contains(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    String node = given.node();
    Stage now = margin.stage();
    return !now.hasQuorum()
        || margin.hasPeerServingAllBlocks(node, now.pairOf(node))
        || (margin.hasPeerServingAllBlocks(node, now.pair())
            && now.deployment().pruned().isEmpty());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    if (given.flag("without-parameters")) {
      operator.terminal().shell("rm -rf %s", operator.home(given.node()).layout().parameters());
    }
    operator.driver().machines(given.node()).forEach(operator.driver()::start);
  }
}
