package org.alphadelta.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.pcollections.PSortedMap;

/**
 * The upgrade proposals and votes of an Alpha chain after its latest block, with the chain data
 * needed to evaluate them.
 *
 * @param source the committee that runs the chain from its genesis until an upgrade activates
 * @param next the committee of the next height
 * @param closingBlocks the hashes of the blocks in which proposals were closed, by height
 */
public record GovernanceSnapshot(
    GenesisPairId pair,
    long height,
    ChainParameters parameters,
    long deltaMinAlphaBlocks,
    Committee source,
    Committee next,
    GovernanceState state,
    PSortedMap<Long, Hash> closingBlocks) {
  /** Returns Alpha's genesis hash. */
  public Hash chain() {
    return pair.alpha();
  }

  /**
   * Returns the context for checking a governance transaction that is sent now. It describes the
   * next block, which is the earliest that can include the transaction.
   */
  public GovernanceContext nextBlock() {
    return new GovernanceContext(
        pair.chain(ChainKind.ALPHA), parameters, next, height + 1, deltaMinAlphaBlocks);
  }
}
