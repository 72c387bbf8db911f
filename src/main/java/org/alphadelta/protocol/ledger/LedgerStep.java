package org.alphadelta.protocol.ledger;

import java.util.List;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.protocol.ledger.block.BlockBatch;

/** The result of verifying a batch of blocks and applying it to the chain. */
public sealed interface LedgerStep {
  /**
   * The blocks were valid and have been executed. {@code head} is the chain's new head, which is
   * not stored yet.
   */
  record Applied(ChainHead head, BlockBatch batch) implements LedgerStep {
    /**
     * Appends the blocks to the store and returns the new chain head, which reads its state from
     * that store.
     */
    public ChainHead storeIn(BlockStore store) {
      return head.withStoredState(store.append(batch, head.committee(), head.state()));
    }
  }

  /**
   * The commit certificate is invalid or does not prove all blocks, so the peer that sent it is at
   * fault. {@code evidence} holds any signatures in the certificate from validators that had
   * already left the chain in an upgrade.
   */
  record Refused(Rejection rejection, List<DepartedSignature> evidence) implements LedgerStep {
    public Refused {
      evidence = List.copyOf(evidence);
    }
  }

  /**
   * The Delta block refers to the Alpha block at {@code alphaHeight}, and cannot be executed until
   * this node has executed that Alpha block.
   */
  record Waits(long alphaHeight) implements LedgerStep {}

  /**
   * The block at {@code height} is final, but this node finds it invalid. Either more than a third
   * of the committee is faulty, or this node is faulty. The node must stop.
   */
  record Contradicted(long height, Rejection rejection) implements LedgerStep {}
}
