package org.alphadelta.chaos.engine;

import java.util.Optional;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;

/** Decides whether every honest node has reached its last height. */
record Finish(World world) {

  boolean isReached() {
    boolean somebody = false;
    for (SimNode node : world.nodes()) {
      if (node.isByzantine()) {
        continue;
      }
      if (node.process().isRunning()
          && node.height(ChainName.ALPHA) >= world.scenario.end().height()) {
        somebody = true;
      } else if (!node.hasStoppedForGood() && !isDownForGood(node)) {
        return false;
      }
    }
    return somebody && world.scenario.faults().stream().noneMatch(this::isDiskRestorePending);
  }

  /** Returns whether a disk has been copied, but not yet restored. */
  private boolean isDiskRestorePending(Rule rule) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && !rule.outlastsCalm()
        && world.plan.ruleSchedule().isOn(rule);
  }

  /** Returns whether a host fault without an end is keeping the node from its work. */
  private boolean isDownForGood(SimNode node) {
    return world.scenario.faults().stream()
        .anyMatch(
            rule ->
                rule.node().equals(Optional.of(node.name()))
                    && !HostFault.has(rule, Trait.SHIFTS_CLOCK)
                    && rule.isOpenEnded()
                    && world.plan.ruleSchedule().isOn(rule));
  }
}
