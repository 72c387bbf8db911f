package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Header;

/**
 * Checks and chooses the anchor of a Delta block, which is the Alpha block that it refers to.
 *
 * <ul>
 *   <li>The anchor's height never decreases from one Delta block to the next. It may repeat, and it
 *       need not be recent.
 *   <li>The anchor of Delta's first block is at height {@code delta_min_alpha_blocks} or above.
 *   <li>If an Alpha block changes the committee, by a validator change or an upgrade, one Delta
 *       block must refer to exactly that block before any refers to a later one. This <em>closing
 *       block</em> makes the same change on Delta.
 * </ul>
 */
final class AnchorRules {
  private AnchorRules() {}

  sealed interface Outcome {
    record Holds(AlphaBlock alpha) implements Outcome {}

    record Breaks(Rejection rejection) implements Outcome {}

    record Waits(long alphaHeight) implements Outcome {}
  }

  static Outcome check(ChainHead head, Header header, AlphaView alpha) {
    BlockId anchor = header.anchor().orElseThrow();
    BlockId parent = head.anchor().orElseThrow();
    if (anchor.height() < parent.height()) {
      return new Outcome.Breaks(
          LedgerRejections.anchorBelowParentAnchor(anchor.height(), parent.height()));
    }
    long gate = head.origin().genesis().deltaMinAlphaBlocks();
    if (header.height() == 1 && anchor.height() < gate) {
      return new Outcome.Breaks(LedgerRejections.anchorBelowMinAlphaHeight(anchor.height(), gate));
    }
    long cap = maxAnchorHeight(parent, alpha);
    if (anchor.height() > cap) {
      return new Outcome.Breaks(LedgerRejections.anchorPassesActivation(anchor.height(), cap));
    }
    Optional<AlphaBlock> executed = alpha.at(anchor.height());
    if (executed.isEmpty()) {
      return new Outcome.Waits(anchor.height());
    }
    return executed.get().hash().equals(anchor.hash())
        ? new Outcome.Holds(executed.get())
        : new Outcome.Breaks(LedgerRejections.anchorHashMismatch(anchor, executed.get().hash()));
  }

  /**
   * Chooses the Alpha block that a new Delta block refers to (its anchor): the newest executed
   * Alpha block that the rules allow. Returns empty while Alpha has not reached the lowest allowed
   * height.
   */
  static Optional<AlphaBlock> choose(ChainHead head, AlphaView alpha) {
    BlockId parent = head.anchor().orElseThrow();
    long newest = alpha.newest().height();
    long height = Math.min(newest, maxAnchorHeight(parent, alpha));
    long least =
        head.height() == 0 ? head.origin().genesis().deltaMinAlphaBlocks() : parent.height();
    return height < least ? Optional.empty() : alpha.at(height);
  }

  private static long maxAnchorHeight(BlockId parent, AlphaView alpha) {
    return alpha.nextCommitteeChangeAfter(parent.height()).orElse(Long.MAX_VALUE);
  }
}
