package org.alphadelta.node.chain.pair;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.pair.PairState.Fact;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.ledger.ChainHead;

/** Derives from a pair's state, its heads and the node's follow policy how far its chains go on. */
record PairRules(
    GenesisPairId pair, PairState state, FollowPolicy followPolicy, PairLifecycle lifecycle) {
  Set<Fact> facts() {
    Set<Fact> facts = EnumSet.allOf(Fact.class);
    facts.removeIf(fact -> !holds(fact));
    return facts;
  }

  private boolean holds(Fact fact) {
    return switch (fact) {
      case REPLACED ->
          isReplaced() && lifecycle.alpha().isPresent() && lifecycle.delta().isPresent();
      case ALPHA_SPLIT -> hasSplit(ChainKind.ALPHA);
      case ALPHA_DEPARTED -> lifecycle.hasLeftAlpha();
      case BOTH_DEPARTED -> lifecycle.hasLeftBothChains();
      // An archive has no other chains, and goes on dialling the peers of these.
      case DELTA_ENDED -> !followPolicy.rule().isArchive() && hasEnded(ChainKind.DELTA);
    };
  }

  /** Returns whether the node runs later chains. */
  boolean isReplaced() {
    return followPolicy.statusOf(pair) == PairStatus.LEFT;
  }

  /** Returns whether the node runs later chains, and its validator owes these nothing. */
  boolean isReplacedAndDoneSigning() {
    return isReplaced() && !state.isLeaving(facts());
  }

  boolean endsAtSplit() {
    return state.alphaLastSignableHeight().isPresent()
        || lifecycle
            .alpha()
            .filter(alpha -> followPolicy.stopsChainsAtUpgrade(pair, alpha))
            .isPresent();
  }

  boolean hasSplit(ChainKind kind) {
    return lifecycle.head(kind).filter(head -> head.split().isPresent()).isPresent();
  }

  /** Returns whether a chain has reached its split, and this node goes no further. */
  boolean hasEnded(ChainKind kind) {
    return hasSplit(kind) && endsAtSplit();
  }

  boolean isFatal(ChainLedger.Contradicted fault) {
    return lifecycle
        .head(fault.kind())
        .filter(head -> !fault.isAgainstPin())
        .map(head -> followPolicy.shouldInvalidBlockStopNode(pair, head))
        .orElse(!isReplaced());
  }

  Optional<Consensus.Command> nextConsensusCommand(ChainKind kind) {
    return lifecycle
        .nextConsensusCommand(kind)
        .filter(next -> !(next instanceof Consensus.Start && hasEnded(kind)));
  }

  /**
   * Returns the last signable height that an upgrade demands, even if the chain has not reached it.
   */
  Optional<Consensus.StopAfter> lastSignableHeightKnownInAdvance(ChainKind kind) {
    return kind == ChainKind.ALPHA
        ? state.alphaLastSignableHeight()
        : lifecycle.delta().flatMap(state::deltaLastSignableHeightIfClosedElsewhere);
  }

  /** Returns the last signable height that a chain's signing state must have by now. */
  Optional<Consensus.StopAfter> requiredLastSignableHeight(ChainKind kind) {
    return nextConsensusCommand(kind)
        .filter(Consensus.StopAfter.class::isInstance)
        .map(Consensus.StopAfter.class::cast)
        .or(() -> lastSignableHeightKnownInAdvance(kind));
  }

  /** Chains that a certificate proves to be further on are not stalled, even if this node is. */
  Committee expectedCommittee(ChainKind kind) {
    long height = lifecycle.alpha().map(ChainHead::height).orElse(0L);
    return state.lastAlphaHeight().orElse(0L) > height
            || hasEnded(kind)
            || isReplacedAndDoneSigning()
        ? Committee.EMPTY
        : lifecycle.expectedCommittee(kind);
  }

  Activity activity(ChainHead head, RaisedWatermarks watermarks) {
    if (state.isClosed()) {
      return Activity.ARCHIVED;
    }
    Activity activity = hasEnded(head.kind()) ? Activity.STOPPED : lifecycle.activity(head.kind());
    return lifecycle.isMember(head)
        ? watermarks.overrideActivityIfCannotSign(activity, head)
        : activity;
  }
}
