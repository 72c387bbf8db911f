package org.alphadelta.chaos.sim;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.ledger.ChainHead;

/**
 * One simulated node's way through an upgrade. It decides when the node opens the new chains, and
 * records each step once, however often the node restarts.
 */
final class SimUpgrade {
  private final World world;
  private final SimNode node;
  private final Set<UpgradeStep> reached = EnumSet.noneOf(UpgradeStep.class);
  private final Set<ChainName> left = EnumSet.noneOf(ChainName.class);
  private final Set<Hash> decided = new HashSet<>();
  private boolean joined;

  SimUpgrade(World world, SimNode node) {
    this.world = world;
    this.node = node;
  }

  /** Takes the steps that come before a chain is opened. Returns false if it is too early. */
  boolean prepare(ChainName chain) {
    if (node.isJoiner() && !joined) {
      joined = true;
      GenesisPair genesis = world.genesis.pair(chain.pair()).orElseThrow();
      world.record(new Event.GenesisAccepted(node.name(), genesis.id()));
    }
    return node.isJoiner()
        || chain.pair() == PairName.SOURCE
        || (chain == ChainName.NEW_ALPHA ? prepareAlpha() : prepareDelta());
  }

  private boolean prepareAlpha() {
    if (!hasMarked(ChainName.ALPHA)) {
      return false;
    }
    reach(UpgradeStep.ACTIVATED);
    reach(UpgradeStep.ALPHA_GENESIS_VERIFIED);
    if (!world.genesis.isHandover()) {
      return true;
    }
    reach(UpgradeStep.ALPHA_STARTED);
    if (!hasMarked(ChainName.DELTA)) {
      return false;
    }
    if (reached.add(UpgradeStep.HANDED_OVER)) {
      world.record(new Event.UpgradeStepReached(node.name(), UpgradeStep.HANDED_OVER));
      node.process()
          .interrupt(() -> node.die(Event.StopCause.PLANNED, "it hands over to another build"));
      node.process().checkpoint();
    }
    return true;
  }

  private boolean prepareDelta() {
    long gate = world.genesis.origin(ChainName.NEW_DELTA).genesis().deltaMinAlphaBlocks();
    if (node.chain(ChainName.NEW_ALPHA).filter(alpha -> alpha.head().height() >= gate).isEmpty()) {
      return false;
    }
    reach(UpgradeStep.ALPHA_STABLE);
    reach(UpgradeStep.DELTA_GENESIS_VERIFIED);
    return true;
  }

  /** Returns whether this process has made sure that its key never signs on a chain again. */
  private boolean hasMarked(ChainName chain) {
    return node.chain(chain).filter(SimChain::hasLeft).isPresent();
  }

  void opened(ChainName chain) {
    if (!node.isJoiner() && chain.pair() == PairName.TARGET) {
      reach(chain == ChainName.NEW_ALPHA ? UpgradeStep.ALPHA_STARTED : UpgradeStep.DELTA_STARTED);
    }
  }

  /** Follows the proposal on the source Alpha, and the first block of the new Delta. */
  void advanced(ChainName chain, ChainHead head) {
    if (chain == ChainName.NEW_DELTA && head.height() > 0 && !node.isJoiner()) {
      reach(UpgradeStep.COMPLETED);
    } else if (chain == ChainName.ALPHA) {
      head.state().governance().proposals().values().forEach(this::follow);
    }
  }

  private void follow(Proposal proposal) {
    ProposalStatus status = proposal.status();
    if (status == ProposalStatus.OPEN && node.isMember(PairName.TARGET)) {
      reach(UpgradeStep.PREFLIGHTED);
    }
    boolean approved = status == ProposalStatus.APPROVED;
    if ((approved || status == ProposalStatus.REJECTED) && decided.add(proposal.id())) {
      world.record(new Event.ProposalDecided(node.name(), proposal.id(), approved));
    }
  }

  /** Notes that the last height at which the validator may sign on a chain is on its disk. */
  void left(ChainName chain, long lastHeight) {
    if (left.add(chain)) {
      world.record(new Event.ChainLeft(node.name(), chain, lastHeight));
    }
    node.process().later(1, node::openDue);
  }

  boolean hasLeft(ChainName chain) {
    return left.contains(chain);
  }

  private void reach(UpgradeStep step) {
    if (reached.add(step)) {
      world.record(new Event.UpgradeStepReached(node.name(), step));
      node.process().checkpoint();
    }
  }
}
