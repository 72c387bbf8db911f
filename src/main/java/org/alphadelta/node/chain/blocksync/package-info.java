/**
 * The actors with which a node that is behind fetches final blocks, and serves them to others.
 * {@code protocol/ledger/sync/BlockSync} decides what to ask of whom.
 */
@NullMarked
package org.alphadelta.node.chain.blocksync;

import org.jspecify.annotations.NullMarked;
