package org.alphadelta.chaos.supervisor;

import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/** Decides whether every honest node that should run has reached its last height. */
final class FinishLine {

  private final RunContext run;
  private final Nodes nodes;

  /** The Delta block that shows that Delta, too, decides again in the calm period. */
  private long deltaGoal;

  FinishLine(RunContext run, Nodes nodes) {
    this.run = run;
    this.nodes = nodes;

    run.subscribe(this::onEvent);
  }

  private void onEvent(Event event) {

    if (event instanceof Event.CalmStarted
        && run.scenario().rules().stream().noneMatch(Rule::outlastsCalm)) {
      long delta =
          nodes.all().stream()
              .filter(node -> !node.home().node().byzantine())
              .mapToLong(node -> node.record().heights().getOrDefault(ChainName.DELTA, 0L))
              .max()
              .orElse(0);
      deltaGoal = delta == 0 ? 0 : delta + 1;
    }
  }

  boolean isReached() {
    List<SupervisedNode> awaited = nodes.all().stream().filter(this::mustReachEndHeight).toList();
    return !awaited.isEmpty() && awaited.stream().allMatch(this::hasFinished);
  }

  /** A node is not awaited while it has a fault whose end the scenario leaves open. */
  private boolean mustReachEndHeight(SupervisedNode node) {
    return !node.home().node().byzantine()
        && !nodes.isGone(node)
        && nodes.activeFaultsOf(node).stream()
            .noneMatch(rule -> rule.isOpenEnded() && !restoresDiskAtCalm(rule));
  }

  private boolean restoresDiskAtCalm(Rule rule) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && !rule.outlastsCalm()
        && run.scenario().calm().isPresent();
  }

  private boolean hasFinished(SupervisedNode node) {
    Scenario.End end = run.scenario().end();
    Map<ChainName, Long> heights = node.record().heights();
    if (!node.isUp() || nodes.activeFaultsOf(node).stream().anyMatch(this::restoresDiskAtCalm)) {
      return false;
    }
    return heights.getOrDefault(ChainName.ALPHA, -1L) >= end.height()
        && heights.getOrDefault(ChainName.DELTA, 0L) >= deltaGoal;
  }
}
