package org.alphadelta.actor.chain;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.ChainHead;

/**
 * Derives what a validator must do on Alpha and on Delta from the heads of the two chains. Its
 * {@link Activity} on each chain changes as follows:
 *
 * <pre>
 * Delta: WAITING  -> AGREEING  Alpha has its first blocks (FOLLOWING outside the committee)
 * Alpha: AGREEING -> STOPPED   the validator leaves at the activation height of an upgrade
 * Delta: AGREEING -> CLOSING   the validator has left Alpha
 * Delta: CLOSING  -> STOPPED   the last Delta block of the pre-upgrade committee is final
 * both:  STOPPED  -> ARCHIVED  the validator has left both chains and can never sign on them
 * both:  FOLLOWING -> STOPPED  the chain ends (only nodes outside the committee are FOLLOWING)
 * </pre>
 *
 * @param alpha Alpha's head; empty until the chain is open
 * @param delta Delta's head; empty until the chain is open
 * @param closed whether the node has been notified that this validator has left both chains
 */
record PairLifecycle(
    Optional<PublicKey> self,
    Optional<ChainHead> alpha,
    Optional<ChainHead> delta,
    boolean closed) {

  /**
   * Returns the next command for consensus: start the next height if this validator is in its
   * committee, or stop signing if it has left the chain.
   */
  Optional<Consensus.Command> next(ChainKind kind) {
    if (self.isEmpty() || head(kind).isEmpty()) {
      return Optional.empty();
    }
    ChainHead head = head(kind).get();
    if (head.departed(self.get())) {
      return Optional.of(new Consensus.StopAfter(head.split().orElseThrow()));
    }
    return head.committee().contains(self.get()) && gateOpen(kind, head)
        ? Optional.of(new Consensus.Start(head.nextHeight(), head.committee()))
        : Optional.empty();
  }

  /**
   * Returns whether the chain may produce blocks yet. Alpha always may. Delta's first block must
   * wait until Alpha has reached height {@code delta_min_alpha_blocks}; consensus rounds started
   * earlier would only time out.
   */
  private boolean gateOpen(ChainKind kind, ChainHead head) {
    return kind == ChainKind.ALPHA
        || head.height() > 0
        || alpha
            .filter(a -> a.height() >= head.origin().genesis().deltaMinAlphaBlocks())
            .isPresent();
  }

  /**
   * Returns the committee from which the next block is expected. It is empty if the chain has not
   * started, has ended, or this validator has left it.
   */
  Committee awaited(ChainKind kind) {
    return head(kind)
        .filter(head -> !closed && !departed(Optional.of(head)) && gateOpen(kind, head))
        .map(ChainHead::committee)
        .orElse(Committee.EMPTY);
  }

  /**
   * Returns how long Delta's proposer waits for a transaction before it builds an empty block. The
   * wait is zero whenever an upgrade may be waiting for the block. That applies to Delta's first
   * block. It also applies after validators have left Alpha through an upgrade, until Delta has
   * produced the last block that they must vote on.
   */
  Optional<Duration> deltaEmptyBlockInterval() {
    boolean split = alpha.filter(a -> a.split().isPresent()).isPresent();
    return delta.map(
        head ->
            head.height() == 0 || (split && head.split().isEmpty())
                ? Duration.ZERO
                : ChainSettings.emptyBlockInterval(ChainKind.DELTA, head.parameters()));
  }

  /** Returns whether this validator has left both Alpha and Delta through an upgrade. */
  boolean over() {
    return departed(alpha) && departed(delta);
  }

  Activity activity(ChainKind kind) {
    if (closed) {
      return Activity.ARCHIVED;
    }
    Optional<ChainHead> head = head(kind);
    if (head.filter(ChainHead::concluded).isPresent() || departed(head)) {
      return Activity.STOPPED;
    }
    if (kind == ChainKind.DELTA && departed(alpha)) {
      return Activity.CLOSING;
    }
    if (head.filter(open -> !gateOpen(kind, open)).isPresent()) {
      return Activity.WAITING;
    }
    return self.filter(key -> head.filter(h -> h.committee().contains(key)).isPresent()).isPresent()
        ? Activity.AGREEING
        : Activity.FOLLOWING;
  }

  private boolean departed(Optional<ChainHead> head) {
    return self.filter(key -> head.filter(h -> h.departed(key)).isPresent()).isPresent();
  }

  private Optional<ChainHead> head(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }
}
