package org.alphadelta.node.chain.ledger;

import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * The stored data of a chain.
 *
 * @param alpha the Alpha blocks that this chain's blocks may reference; for an Alpha chain, its own
 *     blocks
 */
public record StoredChain(Genesis genesis, ChainHead head, BlockStore store, AlphaView alpha) {}
