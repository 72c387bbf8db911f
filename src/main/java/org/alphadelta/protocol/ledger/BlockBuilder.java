package org.alphadelta.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Builds the next block of a chain. */
public final class BlockBuilder {
  private BlockBuilder() {}

  /**
   * Builds the next block from the candidate transactions that are valid, keeping their order. The
   * block's timestamp is {@code nowMillis}, but at least one millisecond after its parent's.
   */
  public static BuiltBlock build(
      ChainHead head,
      AlphaView alpha,
      PublicKey proposer,
      long nowMillis,
      List<SignedTransaction> candidates,
      SignatureVerifier verifier) {
    if (head.hasEnded()) {
      return new BuiltBlock.Refused(LedgerRejections.chainEnded(head.height()));
    }
    if (!head.committee().contains(proposer)) {
      return new BuiltBlock.Refused(LedgerRejections.proposerNotInCommittee(proposer));
    }
    Optional<AlphaBlock> anchor = Optional.empty();
    if (head.kind() == ChainKind.DELTA) {
      anchor = AnchorRules.choose(head, alpha);
      if (anchor.isEmpty()) {
        return new BuiltBlock.BeforeGate(head.origin().genesis().deltaMinAlphaBlocks());
      }
    }
    Selection selection =
        Execution.selectTransactions(
            head.state(), head.nextBlockContext(anchor), candidates, verifier);
    Header header =
        buildHeader(head, proposer, nowMillis, selection, anchor.map(AlphaBlock::anchor));
    return new BuiltBlock.Built(new Block(header, selection.transactions()), selection);
  }

  private static Header buildHeader(
      ChainHead head,
      PublicKey proposer,
      long nowMillis,
      Selection selection,
      Optional<BlockId> anchor) {
    Executed executed = selection.executed();
    return new Header(
        head.chain(),
        head.nextHeight(),
        Math.max(nowMillis, head.timeMillis() + 1),
        head.hash(),
        Block.transactionRoot(selection.transactions()),
        executed.state().root(),
        head.committee().hash(),
        executed.nextCommittee().hash(),
        proposer,
        executed.upgrade(),
        anchor,
        head.inheritedRootForNextHeader(),
        head.nextEpoch(),
        head.blockTree().root());
  }
}
