package org.alphadelta.actor.chain;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.ChainHead;

/**
 * A validator's way out of a chain pair in an upgrade. It has left when both signing states are
 * durably limited, and the old Delta no longer needs its vote.
 */
final class PairDeparture {
  private final Set<ChainKind> marked = EnumSet.noneOf(ChainKind.class);
  private Optional<Long> lastAlphaHeight = Optional.empty();
  private boolean closedElsewhere;
  private boolean closed;

  void leaveAlpha(long height) {
    lastAlphaHeight = Optional.of(height);
  }

  /** Records the proof that Delta's closing block exists, whether or not this node has it. */
  void closedElsewhere() {
    closedElsewhere = true;
  }

  /** Records that a chain's last height is in its signing state. */
  void marked(ChainKind kind) {
    marked.add(kind);
  }

  Optional<Consensus.StopAfter> alphaLimit() {
    return lastAlphaHeight.map(Consensus.StopAfter::new);
  }

  /** Returns the limit for a validator that need not wait for the closing block, if it is one. */
  Optional<Consensus.StopAfter> deltaLimit(ChainHead delta) {
    return closedElsewhere && !closed && lastAlphaHeight.isPresent()
        ? Optional.of(new Consensus.StopAfter(delta.split().orElse(delta.nextHeight())))
        : Optional.empty();
  }

  /** Returns whether a certificate proves that Alpha has come further than this height. */
  boolean isBeyond(long alphaHeight) {
    return lastAlphaHeight.filter(last -> last > alphaHeight).isPresent();
  }

  /**
   * Returns true once, when the validator has left. {@code over} says that its own chains show so.
   */
  boolean closes(boolean over) {
    boolean now =
        !closed && marked.size() == ChainKind.values().length && (over || closedElsewhere);
    closed |= now;
    return now;
  }

  boolean isClosed() {
    return closed;
  }
}
