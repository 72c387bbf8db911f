package org.alphadelta.node.chain.blocksync;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.sync.AncestorSearch;

/**
 * Applies {@link Trust} to block sync. Up to a checkpoint, a commit certificate may come from keys
 * that have left since, so a block counts only if an {@link AncestorSearch} proves its hash.
 */
final class CheckpointGuard {
  sealed interface Verdict {}

  /** The batch may be applied if its commit certificate is valid. */
  record Passed() implements Verdict {}

  /** No block may be applied for now. */
  record Held(Freshness.State why) implements Verdict {}

  /** A block is not an ancestor of a checkpoint. */
  record Forged(Rejection why) implements Verdict {}

  /** The block leads to the pinned block, and this node's own blocks do not. */
  record AgainstPin(Rejection why) implements Verdict {}

  private CheckpointGuard() {}

  /**
   * Judges the batch after {@code head}. It must contain each checkpoint among its heights, and its
   * last block must lead to the next one. Sets the goal of the search if that proof is missing.
   */
  static Verdict checkBatch(
      Trust trust, AncestorSearch<?> ancestors, ChainHead head, BlockBatch batch) {
    Optional<BlockId> checkpoint = trust.findTrustedBlockFrom(head.chain(), head.nextHeight());
    boolean disputed = trust.findDispute(head.chain()).isPresent();
    if (disputed || checkpoint.isEmpty()) {
      ancestors.clear();
      return disputed ? new Held(Freshness.State.DISPUTED) : new Passed();
    }
    Optional<Rejection> broken = SyncRule.checkLinks(batch);
    if (broken.isPresent()) {
      return new Forged(broken.get());
    }
    while (checkpoint.isPresent()) {
      BlockId known = checkpoint.get();
      Block block = batch.withoutBlocksUpTo(known.height() - 1).first();
      Optional<Hash> proven =
          block.height() == known.height()
              ? Optional.of(known.hash())
              : ancestors.findHashOrSetGoal(block.height(), known);
      if (proven.isEmpty()) {
        return new Held(Freshness.State.AWAITS_PROOF);
      }
      if (!proven.get().equals(block.hash())) {
        return new Forged(AncestorProof.notAncestor(block.header(), known));
      }
      if (!batch.first().header().previous().equals(head.hash())) {
        return classifyDivergence(trust, head);
      }
      checkpoint =
          trust
              .findTrustedBlockFrom(head.chain(), block.height() + 1)
              .filter(next -> block.height() < batch.height());
    }
    return new Passed();
  }

  /** A pin fixes every checkpoint before it. Any later checkpoint may itself be the forgery. */
  private static Verdict classifyDivergence(Trust trust, ChainHead head) {
    return trust
        .pins()
        .pinnedBlock(head.chain())
        .filter(pin -> pin.height() > head.height())
        .<Verdict>map(
            pin ->
                new AgainstPin(
                    Rejection.of(
                        BlockPin.CONTRADICTED,
                        lenientFormat(
                            "Block %s of %s contradicts the pinned block %s.",
                            head.height(), head.chain(), pin.height()))))
        .orElse(new Held(Freshness.State.DIVERGED));
  }
}
