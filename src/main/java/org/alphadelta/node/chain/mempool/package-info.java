/**
 * The actors that hold one chain's pending transactions, sign the validator's own, and gossip them.
 * The rules of admission are in {@code protocol/ledger/pool}.
 */
@NullMarked
package org.alphadelta.node.chain.mempool;

import org.jspecify.annotations.NullMarked;
