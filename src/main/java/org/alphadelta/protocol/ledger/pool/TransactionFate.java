package org.alphadelta.protocol.ledger.pool;

import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** What became of a transaction that this node's mempool accepted. */
public sealed interface TransactionFate {
  Hash id();

  /** The transaction waits for a block, and expires after {@code remainingMillis} more. */
  record Pending(Hash id, SignedTransaction transaction, long remainingMillis)
      implements TransactionFate {}

  /** The transaction has left the mempool because a block holds it. */
  record Included(Hash id) implements TransactionFate {}

  /**
   * The transaction has left the mempool without a block. Another node may still include it unless
   * the reason {@link DropReasons#isFinal is final}. {@link DropReasons} creates most reasons.
   */
  record Dropped(Hash id, Rejection reason) implements TransactionFate {}

  /** The validator has signed this idempotent transfer again, as {@code successor}. */
  record SignedAgain(Hash id, Hash successor) implements TransactionFate {}
}
