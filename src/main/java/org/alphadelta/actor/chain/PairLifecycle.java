package org.alphadelta.actor.chain;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.ChainHead;

/**
 * Derives a validator's duties on a chain pair from the two chain heads. Its {@link Activity} on
 * each chain changes as follows:
 *
 * <pre>
 * Alpha: AGREEING -> STOPPED   the validator leaves at the activation height of an upgrade
 * Delta: AGREEING -> CLOSING   the validator has left Alpha
 * Delta: CLOSING  -> STOPPED   the source committee's last Delta block is final
 * both:  STOPPED  -> ARCHIVED  it has left both chains and is durably barred from signing
 * both:  SYNCING  -> STOPPED   the chain ends (only non-members are SYNCING)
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
   * Returns whether the chain may produce blocks. Delta's first block needs Alpha at height {@code
   * delta_min_alpha_blocks}, and consensus would only time out before that.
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
   * Returns how long Delta's proposer waits for a transaction before it builds an empty block. It
   * does not wait for Delta's first block or for the source committee's last block, because an
   * upgrade depends on both.
   */
  Optional<Duration> deltaEmptyBlockInterval() {
    boolean split = alpha.filter(a -> a.split().isPresent()).isPresent();
    return delta.map(
        head ->
            head.height() == 0 || (split && head.split().isEmpty())
                ? Duration.ZERO
                : ChainSettings.emptyBlockInterval(ChainKind.DELTA, head.parameters()));
  }

  /** Returns whether this validator has left both chains. */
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
    return self.filter(key -> head.filter(h -> h.committee().contains(key)).isPresent()).isPresent()
        ? Activity.AGREEING
        : Activity.SYNCING;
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
