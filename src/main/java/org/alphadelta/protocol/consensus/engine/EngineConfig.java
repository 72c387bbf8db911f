package org.alphadelta.protocol.consensus.engine;

import java.util.Set;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeouts;

/**
 * The fixed configuration of an engine: its chain, its timeouts and its proposer selection.
 *
 * @param timeouts the timeouts of the heights that a committee signs, which follow its block
 *     interval
 * @param quickBlocks the number of first heights that have no block interval (consensus rule 30)
 * @param quickTimeouts the timeouts of those heights
 * @param hasSiblings whether other machines run this validator too (consensus rule 37)
 * @param absent the members that are not expected at the first height (consensus rule 32)
 */
public record EngineConfig(
    ChainId chain,
    Function<Committee, Timeouts> timeouts,
    Proposers proposers,
    long quickBlocks,
    Timeouts quickTimeouts,
    boolean hasSiblings,
    Set<PublicKey> absent) {

  boolean skipsBlockInterval(long height) {
    return height <= quickBlocks;
  }

  Timeouts timeoutsAt(HeightState height) {
    return skipsBlockInterval(height.number) ? quickTimeouts : timeouts.apply(height.committee);
  }
}
