package org.alphadelta.node.chain.blocksync;

import java.util.List;
import java.util.concurrent.Executor;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.node.chain.ledger.ProposedBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.block.BlockBatch;

/**
 * Verifies the signatures of fetched blocks on other cores while the ledger executes earlier
 * blocks. This only fills the verifier's cache. Every batch is still checked in full at its turn.
 */
final class EarlyVerification {
  /** The number of responses that may wait for verification. Further responses are skipped. */
  static final int MAX_RESPONSES = 2;

  private final SignatureVerifier verifier;
  private final Executor executor;
  private final Runnable done;
  private int running;

  /**
   * {@code done} runs on the executor after each response, and must cause {@link #onTaskFinished}.
   */
  EarlyVerification(SignatureVerifier verifier, Executor executor, Runnable done) {
    this.verifier = verifier;
    this.executor = executor;
    this.done = done;
  }

  void onTaskFinished() {
    running--;
  }

  /** Starts to verify the batches of one response, except the one that follows {@code head}. */
  void start(ChainHead head, List<BlockBatch> batches) {
    List<BlockBatch> later =
        batches.stream().filter(one -> one.first().height() > head.nextHeight()).toList();
    if (!later.isEmpty() && running < MAX_RESPONSES) {
      running++;
      executor.execute(
          () -> {
            try {
              verify(head, later);
            } finally {
              done.run();
            }
          });
    }
  }

  /**
   * Works from the last batch to the first. The ledger comes from the other end, so the two do not
   * wait for the same signature. Transactions are verified only if the committee certified them.
   */
  private void verify(ChainHead head, List<BlockBatch> batches) {
    for (BlockBatch one : batches.reversed()) {
      if (!one.first().header().committee().equals(head.committee().hash())) {
        continue; // after a validator change, whose committee is not known yet
      }
      if (SyncRule.checkCertified(head, one, verifier).isPresent()
          || !ProposedBlock.verifyAllSignatures(one.transactions(), verifier)) {
        return;
      }
    }
  }
}
