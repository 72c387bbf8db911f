package org.alphadelta.node.chain.pair;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * The state of a {@link ChainPair}. Its life lasts as long as the node, and its duty for one term.
 * A term without keys confirms marks that it has not written, so each term asks for them again,
 * even after the pair has closed.
 *
 * <pre>
 * RUNNING  -> CLOSED   the validator has Left; or nobody is leaving, and Delta has ended
 * CLOSED   -> RESTING  the node runs later chains, nobody is leaving, and REST_AFTER has passed
 * RUNNING  -> RESTING  the node runs later chains, and Alpha is stuck below its split
 *
 * Detached -> Attached a term begins to work on the pair
 * Attached -> Leaving  an upgrade's first terminal mark is on disk
 * Leaving  -> Left     both marks are on disk, and Delta needs no further vote
 * any      -> Detached the term ends
 * </pre>
 *
 * @param lastAlphaHeight the activation height of the upgrade that this node carries out
 * @param isClosedElsewhere whether Delta's closing block exists, even if this node lacks it
 */
record PairState(Life life, Duty duty, Optional<Long> lastAlphaHeight, boolean isClosedElsewhere) {
  static final PairState OPENED =
      new PairState(Life.RUNNING, new Detached(), Optional.empty(), false);

  /** How long an ended pair still says what became of its pending transactions. */
  static final Duration REST_AFTER = Duration.ofMinutes(1);

  /**
   * A left pair rests before its splits if no peer supplies a block for this long. The next start
   * tries again.
   */
  static final Duration GIVE_UP_AFTER = Duration.ofMinutes(10);

  enum Life {
    RUNNING,
    /** Peers and clients can only read the chains. */
    CLOSED,
    /** Only the block servers run. */
    RESTING
  }

  sealed interface Duty {}

  record Detached() implements Duty {}

  record Attached() implements Duty {}

  record Leaving(Set<ChainKind> marked) implements Duty {}

  record Left() implements Duty {}

  /** What the heads of the chains and the node's follow policy can show. */
  enum Fact {
    /** Both chains have a head, and the node runs later chains. */
    REPLACED,
    /** A later term may sign here, and the present one cannot. */
    STANDS_BY,
    ALPHA_SPLIT,
    /** This validator has left Alpha at its split. */
    ALPHA_DEPARTED,
    BOTH_DEPARTED,
    /** This node has followed Delta to its split, and needs the pair's peers no longer. */
    DELTA_ENDED
  }

  PairState withTermAttached() {
    return duty instanceof Detached ? with(life, new Attached()) : this;
  }

  PairState withTermDetached() {
    return with(life, new Detached());
  }

  PairState withLastAlphaHeight(long height) {
    return new PairState(life, duty, Optional.of(height), isClosedElsewhere);
  }

  PairState withClosedElsewhere() {
    return new PairState(life, duty, lastAlphaHeight, true);
  }

  /** Records that an upgrade's terminal mark is in a chain's signing state. */
  PairState withTerminalMarkWritten(ChainKind kind) {
    return switch (duty) {
      case Detached detached -> this;
      case Attached attached -> with(life, new Leaving(Set.of(kind)));
      case Leaving(var marked) ->
          with(life, new Leaving(Set.copyOf(Sets.union(marked, Set.of(kind)))));
      case Left left -> this;
    };
  }

  PairState closedIfBothChainsEnded(Set<Fact> facts) {
    Life closed = isResting() ? life : Life.CLOSED;
    if (duty instanceof Leaving(var marked)
        && marked.size() == ChainKind.values().length
        && (facts.contains(Fact.BOTH_DEPARTED) || isClosedElsewhere || isResting())) {
      return with(closed, new Left());
    }
    return facts.contains(Fact.DELTA_ENDED) && !isLeaving(facts) ? with(closed, duty) : this;
  }

  /** Rests if that is due. {@code quiet} is the time since the last block. */
  PairState restingIfReplacedAndIdle(Set<Fact> facts, Duration quiet) {
    boolean isDue =
        switch (life) {
          // A standby that gave up could not sign the closing block after a takeover.
          case RUNNING ->
              !facts.contains(Fact.ALPHA_SPLIT)
                  && (isClosedElsewhere || !facts.contains(Fact.STANDS_BY))
                  && quiet.compareTo(GIVE_UP_AFTER) >= 0;
          case CLOSED -> !isLeaving(facts) && quiet.compareTo(REST_AFTER) >= 0;
          case RESTING -> false;
        };
    return isDue && facts.contains(Fact.REPLACED) ? with(Life.RESTING, duty) : this;
  }

  private PairState with(Life nextLife, Duty nextDuty) {
    return new PairState(nextLife, nextDuty, lastAlphaHeight, isClosedElsewhere);
  }

  boolean isClosed() {
    return life != Life.RUNNING;
  }

  boolean isResting() {
    return life == Life.RESTING;
  }

  boolean isAttached() {
    return !(duty instanceof Detached);
  }

  boolean hasLeft() {
    return duty instanceof Left;
  }

  /** Returns whether this validator leaves in an upgrade, and has not ended its signing yet. */
  boolean isLeaving(Set<Fact> facts) {
    return switch (duty) {
      case Detached detached -> false;
      case Attached attached -> lastAlphaHeight.isPresent() || facts.contains(Fact.ALPHA_DEPARTED);
      case Leaving leaving -> true;
      case Left left -> false;
    };
  }

  Optional<Consensus.StopAfter> alphaTerminalMark() {
    return lastAlphaHeight.map(Consensus.StopAfter::new);
  }

  /** Returns the limit for a validator that need not wait for the closing block, if it is one. */
  Optional<Consensus.StopAfter> deltaTerminalMarkIfClosedElsewhere(ChainHead delta) {
    return isClosedElsewhere && !hasLeft() && lastAlphaHeight.isPresent()
        ? Optional.of(new Consensus.StopAfter(delta.split().orElse(delta.nextHeight())))
        : Optional.empty();
  }
}
