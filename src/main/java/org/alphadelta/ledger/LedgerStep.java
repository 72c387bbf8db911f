package org.alphadelta.ledger;

import java.util.List;
import org.alphadelta.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.core.Rejection;

/** The result of applying a certified block. */
public sealed interface LedgerStep {
  /** The block was applied. {@code head} is the head after it. */
  record Applied(ChainHead head, CertifiedBlock block, Executed executed) implements LedgerStep {
    /** Stores the block and returns the new head, whose state is backed by the store. */
    public ChainHead storeIn(BlockStore store) {
      return head.in(store.append(block, executed.nextCommittee(), executed.state()));
    }
  }

  /**
   * The block is not properly certified, so its sender is at fault. {@code evidence} holds any
   * signatures of departed keys in its certificate.
   */
  record Refused(Rejection rejection, List<DepartedSignature> evidence) implements LedgerStep {
    public Refused {
      evidence = List.copyOf(evidence);
    }
  }

  /** The Delta block cannot be executed until Alpha has executed this height. */
  record Waits(long alphaHeight) implements LedgerStep {}

  /**
   * The committee certified a block that this node finds invalid. Either more than a third of the
   * committee is faulty, or this node is. The node must stop.
   */
  record Contradicted(Rejection rejection) implements LedgerStep {}
}
