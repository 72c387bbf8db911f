package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.List;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** A connection over which a benchmark submits transactions to one node. Not thread-safe. */
public interface SubmitChannel extends AutoCloseable {
  /** Returns the maximum number of transactions per call of {@link #send}. */
  default int maxBatchSize() {
    return 1;
  }

  /** Returns whether to wait for the transactions that are being signed, to fill a request. */
  default boolean waitsToFillBatch() {
    return false;
  }

  /**
   * Sends transactions and returns those that the node is known to have refused.
   *
   * @throws IOException if the node cannot be reached
   */
  List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException;

  /** Returns whether all transactions that the last {@link #send} did not return are final. */
  default boolean areLastSentTransactionsFinal() {
    return false;
  }

  @Override
  void close() throws IOException;
}
