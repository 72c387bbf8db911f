package org.alphadelta.chaos.operations;

import java.util.List;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Terminal;

/** The operation {@code drop-chains}. It follows docs/runbooks/resources.md#the-disk-is-full. */
final class DropChainsOperation extends OperationType implements Operation, Drawable {
  private static final int ATTEMPTS = 5;

  DropChainsOperation() {
    super(
        "drop-chains",
        "Stops a node, drops the chains that it has left, and starts it again.",
        Parameter.node());
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.afterLossOfOldBlocks(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node()) && now.pairOf(given.node()) != now.foundingPair();
  }

  /** A node on chains that have halted may never get their first blocks. */
  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    String node = given.node();
    return margin.isHonest(node)
        && margin.hasHonestQuorumWithout(margin.stage().pairOf(node), "")
        && margin.hasPeerServingAllBlocks(node, margin.stage().pair());
  }

  /** A node that still needs its old chains runs on first. */
  @Override
  public void perform(Operator operator, Arguments given) {
    String node = given.node();
    operator.trading().keepers().forgetOldChains(node);
    for (NodeHome machine : operator.driver().machines(node)) {
      Terminal.Outcome outcome = tryDrop(operator, node, machine);
      for (int i = 1; i < ATTEMPTS && outcome.exitCode() == ExitCode.NO; i++) {
        outcome = tryDrop(operator, node, machine);
      }
      outcome.orThrow();
    }
  }

  private static Terminal.Outcome tryDrop(Operator operator, String node, NodeHome machine) {
    OperatorDriver driver = operator.driver();
    driver.awaitNewBlocksOn(List.of(node));
    driver.stop(machine);
    Terminal.Outcome outcome =
        operator
            .terminal()
            .withBuildFor(operator.home(node).requiredBuildNetwork())
            .type("block drop --home %s --yes", machine.path());
    if (outcome.exitCode() == ExitCode.DONE) {
      PairName kept = driver.pairOf(node);
      driver.actOnProcess(machine, process -> process.record().onChainsDropped(kept));
    }
    driver.start(machine);
    return outcome;
  }
}
