package org.alphadelta.protocol.ledger.pool;

import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A transaction in the mempool.
 *
 * @param size its encoded size in bytes
 * @param cost the balance that it needs: amount plus the highest possible fee for a transfer, or 0
 *     for governance
 * @param share the account of the peer or client that delivered it
 * @param arrival a number that grows with each transaction that the mempool takes
 */
record PooledTransaction(SignedTransaction signed, int size, long cost, Share share, long arrival) {
  /** The mempool holds each entry once. A sender cannot choose its arrival. */
  @Override
  public int hashCode() {
    return Long.hashCode(arrival);
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  PooledTransaction withCost(long other) {
    return new PooledTransaction(signed, size, other, share, arrival);
  }

  long sequence() {
    return signed.transaction().sequence();
  }

  boolean isGovernance() {
    return !signed.isTransfer();
  }
}
