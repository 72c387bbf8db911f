package org.alphadelta.node.chain.pair;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * The state of a {@link ChainPair}. It has a phase, and the validator's duty.
 *
 * <pre>
 * RUNNING  -> CLOSED   the validator has Left; or nobody is leaving, and Delta has ended
 * CLOSED   -> IDLE  the node runs later chains, nobody is leaving, and IDLE_AFTER has passed
 * RUNNING  -> IDLE  the node runs later chains, and Alpha is stuck below its split
 * Staying  -> Leaving  one chain's last signable height is on disk
 * Leaving  -> Left     both marks are on disk, and Delta needs no further vote
 * </pre>
 *
 * @param lastAlphaHeight the activation height of the upgrade that this node carries out
 * @param isClosedElsewhere whether Delta's closing block exists, even if this node lacks it
 */
record PairState(
    Phase phase, Duty duty, Optional<Long> lastAlphaHeight, boolean isClosedElsewhere) {

  /** How long an ended pair still says what became of its pending transactions. */
  static final Duration IDLE_AFTER = Duration.ofMinutes(1);

  /**
   * A left pair rests before its splits if no peer supplies a block for this long. The next start
   * tries again.
   */
  static final Duration GIVE_UP_AFTER = Duration.ofMinutes(10);

  enum Phase {
    RUNNING,
    /** Peers and clients can only read the chains. */
    CLOSED,
    /** Only the block servers run. */
    IDLE
  }

  sealed interface Duty {}

  record Staying() implements Duty {}

  record Leaving(Set<ChainKind> marked) implements Duty {}

  record Left() implements Duty {}

  /** What the heads of the chains and the node's follow policy can show. */
  enum Fact {
    /** Both chains have a head, and the node runs later chains. */
    REPLACED,
    ALPHA_SPLIT,
    /** This validator has left Alpha at its split. */
    ALPHA_DEPARTED,
    BOTH_DEPARTED,
    /** This node has followed Delta to its split, and needs the pair's peers no longer. */
    DELTA_ENDED
  }

  static PairState opened(Optional<Long> lastAlphaHeight) {
    return new PairState(Phase.RUNNING, new Staying(), lastAlphaHeight, false);
  }

  PairState withLastAlphaHeight(long height) {
    return new PairState(phase, duty, Optional.of(height), isClosedElsewhere);
  }

  PairState withClosedElsewhere() {
    return new PairState(phase, duty, lastAlphaHeight, true);
  }

  /** Records that an upgrade's last signable height is in a chain's signing state. */
  PairState withLastSignableHeightWritten(ChainKind kind) {
    return switch (duty) {
      case Staying staying -> with(phase, new Leaving(Set.of(kind)));
      case Leaving(var marked) ->
          with(phase, new Leaving(Set.copyOf(Sets.union(marked, Set.of(kind)))));
      case Left left -> this;
    };
  }

  PairState closedIfBothChainsEnded(Set<Fact> facts) {
    Phase closed = isIdle() ? phase : Phase.CLOSED;
    if (duty instanceof Leaving(var marked)
        && marked.size() == ChainKind.values().length
        && (facts.contains(Fact.BOTH_DEPARTED) || isClosedElsewhere || isIdle())) {
      return with(closed, new Left());
    }
    return facts.contains(Fact.DELTA_ENDED) && !isLeaving(facts) ? with(closed, duty) : this;
  }

  /** Rests if that is due. {@code quiet} is the time since the last block. */
  PairState idleIfReplacedAndUnused(Set<Fact> facts, Duration quiet) {
    boolean isDue =
        switch (phase) {
          case RUNNING -> !facts.contains(Fact.ALPHA_SPLIT) && quiet.compareTo(GIVE_UP_AFTER) >= 0;
          case CLOSED -> !isLeaving(facts) && quiet.compareTo(IDLE_AFTER) >= 0;
          case IDLE -> false;
        };
    return isDue && facts.contains(Fact.REPLACED) ? with(Phase.IDLE, duty) : this;
  }

  private PairState with(Phase nextScenario, Duty nextDuty) {
    return new PairState(nextScenario, nextDuty, lastAlphaHeight, isClosedElsewhere);
  }

  boolean isClosed() {
    return phase != Phase.RUNNING;
  }

  boolean isIdle() {
    return phase == Phase.IDLE;
  }

  boolean hasLeft() {
    return duty instanceof Left;
  }

  /** Returns whether this validator leaves in an upgrade, and has not ended its signing yet. */
  boolean isLeaving(Set<Fact> facts) {
    return switch (duty) {
      case Staying staying -> lastAlphaHeight.isPresent() || facts.contains(Fact.ALPHA_DEPARTED);
      case Leaving leaving -> true;
      case Left left -> false;
    };
  }

  Optional<Consensus.StopAfter> alphaLastSignableHeight() {
    return lastAlphaHeight.map(Consensus.StopAfter::new);
  }

  /** Returns the limit for a validator that need not wait for the closing block, if it is one. */
  Optional<Consensus.StopAfter> deltaLastSignableHeightIfClosedElsewhere(ChainHead delta) {
    return isClosedElsewhere && !hasLeft() && lastAlphaHeight.isPresent()
        ? Optional.of(new Consensus.StopAfter(delta.split().orElse(delta.nextHeight())))
        : Optional.empty();
  }
}
