package org.alphadelta.chaos.operations;

import static org.alphadelta.chaos.scenario.OperationType.unless;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code start}. */
final class StartOperation implements Operation {

  @Override
  public String name() {
    return "start";
  }

  @Override
  public String description() {
    return "Starts a stopped node, which must catch up.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.node(),
        Parameter.optional(
            "without-parameters",
            Parameter.Type.FLAG,
            "Deletes its parameter files of an upgrade first."));
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(Trait.LOCAL, Trait.RESUMES, Trait.KEEPS_LAG);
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
