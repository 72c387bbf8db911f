package org.alphadelta.node.chain.monitor;

import org.alphadelta.protocol.ledger.sync.BlockSync;

/**
 * A chain's distance to the trusted peers, which is 0 if the node has none.
 *
 * @param gap how many peers have pruned this node's next block
 */
public record ChainLag(long blocks, BlockSync.Gap gap) {
  public static final ChainLag NONE = new ChainLag(0, BlockSync.Gap.NONE);
}
