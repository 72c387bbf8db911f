package org.alphadelta.chain;

import org.alphadelta.genesis.Genesis;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.ChainHead;

/**
 * The stored data of a chain.
 *
 * @param alpha the Alpha blocks that this chain's blocks may reference; for an Alpha chain, its own
 *     blocks
 */
record StoredChain(Genesis genesis, ChainHead head, BlockStore store, AlphaView alpha) {}
