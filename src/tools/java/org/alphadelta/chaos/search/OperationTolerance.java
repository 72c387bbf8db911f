package org.alphadelta.chaos.search;

import java.util.Set;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;

/**
 * Tells whether a scenario's operations must go as expected, whatever the faulty nodes do. These
 * conditions hold for every operation, which adds its own in {@link Drawable#isSafe}.
 */
final class OperationTolerance {
  private OperationTolerance() {}

  static boolean isTolerable(Scenario scenario, Set<String> faulty) {
    SafetyMargin now = new SafetyMargin(scenario.firstStage(), faulty);
    for (OperationCall operation : scenario.operations()) {
      if (!canSurvive(now, operation)) {
        return false;
      }
      now = now.after(operation);
    }
    return true;
  }

  /**
   * The newest chains may halt for lack of validators, but must never depend on a Byzantine node.
   */
  static boolean canSurvive(SafetyMargin now, OperationCall operation) {
    Stage before = now.stage();
    if (!operation.applies(before)) {
      return false;
    }
    if (operation.willBeRefusedOrStall(before)) {
      return before.hasQuorum()
          ? now.isHonest(operation.node()) && now.canApprove()
          : operation.expectedOutcome(before) == OperationOutcome.STALLED;
    }
    SafetyMargin next = now.after(operation);
    Stage after = next.stage();
    // Only these may give halted chains their quorum back.
    boolean resumes = operation.is("start", "follow");
    boolean hasNewChains = after.pair() != before.pair();
    boolean mayHalt = resumes || hasNewChains || after.stopped().size() > before.stopped().size();
    boolean mayBegin = hasNewChains || !before.hasQuorum();
    return (before.hasQuorum() || resumes)
        && operation.isSafe(now)
        && after.forecast().lagging().stream()
            .allMatch(node -> next.hasPeerServingAllBlocks(node, after.pairOf(node)))
        && hasSourcesForPrunedClusters(now)
        && hasSourcesForPrunedClusters(next)
        && after.deployment().sentries().values().stream()
            .allMatch(sentries -> next.honest(sentries).stream().anyMatch(after::runs))
        && (after.hasQuorum()
            ? next.hasHonestQuorumWithout(after.pair(), "") && (!mayBegin || next.canApprove())
            : mayHalt);
  }

  /** Chains go on while a machine is away, for more blocks than its own cluster keeps. */
  private static boolean hasSourcesForPrunedClusters(SafetyMargin margin) {
    Stage stage = margin.stage();
    return stage.running().stream()
        .filter(
            node ->
                stage.committee().clustered().contains(node)
                    && stage.deployment().pruned().contains(node))
        .allMatch(node -> margin.hasPeerServingAllBlocks(node, stage.pairOf(node)));
  }
}
