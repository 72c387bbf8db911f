package org.alphadelta.ledger.pool;

import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * A transaction that waits for a block.
 *
 * @param size canonical bytes
 * @param cost what its sender needs for it: amount and fee, nothing for governance
 * @param source who brought it
 */
record PooledTransaction(
    SignedTransaction signed, int size, long cost, TransactionPool.Source source) {
  long sequence() {
    return signed.transaction().sequence();
  }

  boolean governs() {
    return governs(signed.transaction());
  }

  static boolean governs(Transaction transaction) {
    return !(transaction.payload() instanceof Payload.TransferPublic);
  }
}
