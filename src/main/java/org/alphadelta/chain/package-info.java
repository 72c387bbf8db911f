/**
 * The actors that run the Alpha and Delta chains. Each chain has actors for consensus, the ledger
 * and the mempool. Separate actors, on other threads, exchange blocks and transactions with peers.
 *
 * <p>This package must not depend on sockets, on how the node obtained its genesis, or on the
 * governance actors. Start reading at {@link org.alphadelta.chain.ChainPair}, then {@link
 * org.alphadelta.chain.Consensus} and {@link org.alphadelta.chain.ChainLedger}.
 */
@NullMarked
package org.alphadelta.chain;

import org.jspecify.annotations.NullMarked;
