package org.alphadelta.ledger;

import java.util.List;
import org.alphadelta.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.core.Rejection;

/** The result of verifying a block with its commit certificate and applying it to the chain. */
public sealed interface LedgerStep {
  /**
   * The block was valid and has been executed. {@code head} is the chain's new head, which is not
   * stored yet.
   */
  record Applied(ChainHead head, CertifiedBlock block, Executed executed) implements LedgerStep {
    /**
     * Appends the block to the store and returns the new chain head, which reads its state from
     * that store.
     */
    public ChainHead storeIn(BlockStore store) {
      return head.in(store.append(block, executed.nextCommittee(), executed.state()));
    }
  }

  /**
   * The block does not match its commit certificate, or the certificate is invalid, so the peer
   * that sent it is at fault. {@code evidence} holds any signatures in the certificate from
   * validators that had already left the chain in an upgrade.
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
   * The block has a valid commit certificate, but this node finds the block invalid. Either more
   * than a third of the committee is faulty, or this node is faulty. The node must stop.
   */
  record Contradicted(Rejection rejection) implements LedgerStep {}
}
