package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;

/**
 * Verifies final blocks and applies them to a chain head. It has no side effects; the caller stores
 * the result.
 */
public final class Ledger {
  private Ledger() {}

  public static LedgerStep apply(
      ChainHead head, CertifiedBlock certified, AlphaView alpha, SignatureVerifier verifier) {
    return apply(head, BlockBatch.of(certified), alpha, verifier);
  }

  /** Applies all blocks of a batch, or none. It executes nothing before {@link SyncRule} passes. */
  public static LedgerStep apply(
      ChainHead head, BlockBatch batch, AlphaView alpha, SignatureVerifier verifier) {
    Optional<Rejection> refused = SyncRule.check(head, batch, verifier);
    if (refused.isPresent()) {
      return new LedgerStep.Refused(
          refused.get(),
          SyncRule.findDepartedSignatures(head, batch.last().certificate(), verifier));
    }
    AlphaView anchors = alpha.snapshot();
    // Without this, the linked blocks would be executed again at each attempt.
    if (head.kind() == ChainKind.DELTA
        && !batch.linked().isEmpty()
        && AnchorRules.check(head, batch.last().block().header(), anchors)
            instanceof AnchorRules.Outcome.Waits(long alphaHeight)) {
      return new LedgerStep.Waits(alphaHeight);
    }
    return execute(head, batch, anchors, verifier);
  }

  private static LedgerStep execute(
      ChainHead head, BlockBatch batch, AlphaView alpha, SignatureVerifier verifier) {
    ChainHead now = head;
    for (Block block : batch.blocks()) {
      switch (BlockRules.validateAndExecute(now, block, alpha, verifier)) {
        case BlockVerdict.Waits waits -> {
          return new LedgerStep.Waits(waits.alphaHeight());
        }
        case BlockVerdict.Invalid invalid -> {
          return new LedgerStep.Contradicted(block.height(), invalid.rejection());
        }
        case BlockVerdict.Valid valid -> now = now.withBlock(block.header(), valid.executed());
      }
    }
    return new LedgerStep.Applied(now, batch);
  }

  /**
   * Applies a decided block that this node has already validated and executed as the child of
   * {@code head}. Nothing is checked again.
   */
  public static LedgerStep.Applied applied(
      ChainHead head, CertifiedBlock certified, Executed executed) {
    return new LedgerStep.Applied(
        head.withBlock(certified.block().header(), executed), BlockBatch.of(certified));
  }
}
