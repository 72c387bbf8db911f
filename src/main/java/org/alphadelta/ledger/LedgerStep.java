package org.alphadelta.ledger;

import java.util.List;
import org.alphadelta.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.core.Rejection;

/** Result of applying a block that claims to be final. */
public sealed interface LedgerStep {
  /** {@code head} is the head after the block. */
  record Applied(ChainHead head, CertifiedBlock block, Executed executed) implements LedgerStep {
    /** Stores the block; the head's state is read from the store from then on. */
    public ChainHead storeIn(BlockStore store) {
      return head.in(store.append(block, executed.nextCommittee(), executed.state()));
    }
  }

  /**
   * The peer is at fault; {@code evidence} holds signatures of departed keys in its certificate.
   */
  record Refused(Rejection rejection, List<DepartedSignature> evidence) implements LedgerStep {
    public Refused {
      evidence = List.copyOf(evidence);
    }
  }

  /** Cannot be executed before Alpha has executed this height. */
  record Waits(long alphaHeight) implements LedgerStep {}

  /**
   * The committee certified a block that our rules refuse: more than a third are faulty, or we are.
   * The node stops.
   */
  record Contradicted(Rejection rejection) implements LedgerStep {}
}
