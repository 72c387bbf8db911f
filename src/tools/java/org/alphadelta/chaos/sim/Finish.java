package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.chain.Committee;

/** Decides whether every honest node has reached its last height. */
record Finish(World world) {

  boolean isReached() {
    boolean somebody = false;
    for (SimNode node : world.nodes()) {
      if (node.isByzantine()) {
        continue;
      }
      if (node.process().runs() && hasArrived(node)) {
        somebody = true;
      } else if (!node.isGone() && !isDownForGood(node)) {
        return false;
      }
    }
    return somebody && world.scenario.faults().stream().noneMatch(this::awaitsRestore);
  }

  /** Returns whether a disk has been copied, but not yet restored. */
  private boolean awaitsRestore(Rule rule) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && !rule.outlastsCalm()
        && world.plan.schedule().isOn(rule);
  }

  private boolean hasArrived(SimNode node) {
    Scenario.End end = world.scenario.end();
    long activation = world.scenario.upgrade().map(Scenario.Upgrade::activationHeight).orElse(0L);
    if (world.height(ChainName.ALPHA) < activation) {
      return false;
    }
    Committee remaining = world.committee(ChainName.ALPHA, activation + 1).orElseThrow();
    boolean approved =
        activation > 0
            && world.block(ChainName.ALPHA, activation).stream()
                .anyMatch(last -> last.block().header().upgrade().isPresent());
    boolean moves =
        node.homes().stream().anyMatch(home -> home.name() == ChainName.NEW_ALPHA)
            && !(approved && node.identity().isIn(remaining));
    if (moves && approved) {
      long last =
          isSound(world.genesis.origin(ChainName.NEW_ALPHA).founders())
              ? end.heightAfterUpgrade()
              : 0;
      return (node.isJoiner() || node.upgrade().hasLeft(ChainName.DELTA))
          && (last == 0
              || node.chain(ChainName.NEW_DELTA).isPresent()
              || node.remoteSigner().isEmpty())
          && node.height(ChainName.NEW_ALPHA) >= last
          && node.height(ChainName.NEW_DELTA) >= last;
    }
    if (moves && node.isJoiner()) {
      return true;
    }
    long last = approved && !isSound(remaining) ? activation : Math.max(activation, end.height());
    return node.height(ChainName.ALPHA) >= last
        && hasFollowedChanges(node, last)
        && (!approved
            || world
                .committee(ChainName.DELTA, node.height(ChainName.DELTA) + 1)
                .equals(Optional.of(remaining)));
  }

  /** Returns whether a node has Delta's closing block of every change up to an Alpha height. */
  private boolean hasFollowedChanges(SimNode node, long alphaHeight) {
    long change = world.operators.lastChangeUpTo(alphaHeight);
    long height = node.height(ChainName.DELTA);
    return change == 0
        || (height > 0
            && ChainHome.anchor(world.block(ChainName.DELTA, height).orElseThrow()) >= change);
  }

  /**
   * Returns whether less than a third of a committee is faulty. An upgrade can leave a committee
   * for which that does not hold, and nobody waits for its chains.
   */
  private boolean isSound(Committee committee) {
    long faulty =
        committee.keys().stream()
            .map(key -> world.node(world.roster.nameOf(key)))
            .filter(node -> node.isByzantine() || node.isGone())
            .count();
    return 3 * faulty < committee.size();
  }

  /** Returns whether a host fault without an end is keeping the node from its work. */
  private boolean isDownForGood(SimNode node) {
    return world.scenario.faults().stream()
        .anyMatch(
            rule ->
                rule.node().equals(Optional.of(node.name()))
                    && !rule.does().equals(HostFault.CLOCK_JUMP.label())
                    && rule.isOpenEnded()
                    && world.plan.schedule().isOn(rule));
  }
}
