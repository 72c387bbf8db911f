package org.alphadelta.consensus.engine;

import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.chain.ChainId;

/**
 * The fixed configuration of an engine: its chain, its timeouts and its proposer selection.
 *
 * @param quickBlocks the number of first heights that have no block interval (consensus rule 30)
 * @param quickTimeouts the timeouts of those heights
 */
public record EngineConfig(
    ChainId chain,
    Timeouts timeouts,
    Proposers proposers,
    long quickBlocks,
    Timeouts quickTimeouts) {

  boolean isQuick(long height) {
    return height <= quickBlocks;
  }

  Timeouts timeoutsAt(long height) {
    return isQuick(height) ? quickTimeouts : timeouts;
  }
}
