/**
 * The mempool: pending transactions, their validation and their limits.
 *
 * <p>Read {@link org.alphadelta.protocol.ledger.pool.TransactionPool} first.
 */
@NullMarked
package org.alphadelta.protocol.ledger.pool;

import org.jspecify.annotations.NullMarked;
