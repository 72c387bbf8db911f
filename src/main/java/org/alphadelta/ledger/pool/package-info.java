/**
 * The mempool: pending transactions, their validation and their limits.
 *
 * <p>Read {@link org.alphadelta.ledger.pool.TransactionPool} first.
 */
@NullMarked
package org.alphadelta.ledger.pool;

import org.jspecify.annotations.NullMarked;
