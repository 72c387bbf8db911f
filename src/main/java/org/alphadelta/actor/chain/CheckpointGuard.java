package org.alphadelta.actor.chain;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.Trust;
import org.alphadelta.ledger.BlockPin;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.sync.AncestorSearch;

/**
 * Applies {@link Trust} to block sync. Up to a checkpoint, a commit certificate may come from keys
 * that have left since, so a block counts only if an {@link AncestorSearch} proves its hash.
 */
final class CheckpointGuard {
  sealed interface Verdict {}

  /** The block may be applied if its commit certificate is valid. */
  record Passed() implements Verdict {}

  /** No block may be applied for now. */
  record Held(Freshness.State why) implements Verdict {}

  /** The block is not the checkpoint's ancestor. */
  record Forged(Rejection why) implements Verdict {}

  /** The block leads to the pinned block, and this node's own blocks do not. */
  record AgainstPin(Rejection why) implements Verdict {}

  private CheckpointGuard() {}

  /** Judges the block after {@code head}. Sets the goal of the search if a hash is missing. */
  static Verdict judge(Trust trust, AncestorSearch<?> ancestors, ChainHead head, Header next) {
    Optional<Anchor> checkpoint = trust.checkpoint(head.chain(), head.nextHeight());
    boolean disputed = trust.dispute(head.chain()).isPresent();
    if (disputed || checkpoint.isEmpty()) {
      ancestors.clear();
      return disputed ? new Held(Freshness.State.DISPUTED) : new Passed();
    }
    Optional<Hash> proven = ancestors.hashAt(head.nextHeight(), checkpoint.get());
    if (proven.isEmpty()) {
      return new Held(Freshness.State.AWAITS_PROOF);
    }
    if (!proven.get().equals(next.hash())) {
      return new Forged(AncestorProof.notAncestor(next, checkpoint.get()));
    }
    return next.previous().equals(head.hash()) ? new Passed() : diverged(trust, head);
  }

  /** A pin fixes every checkpoint before it. Any later checkpoint may itself be the forgery. */
  private static Verdict diverged(Trust trust, ChainHead head) {
    return trust
        .pins()
        .block(head.chain())
        .filter(pin -> pin.height() > head.height())
        .<Verdict>map(
            pin ->
                new AgainstPin(
                    Rejection.of(
                        BlockPin.CONTRADICTED,
                        "Block "
                            + head.height()
                            + " of "
                            + head.chain()
                            + " contradicts the pinned block "
                            + pin.height()
                            + ".")))
        .orElse(new Held(Freshness.State.DIVERGED));
  }
}
