package org.alphadelta.protocol.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.GenesisPairId;
import org.pcollections.PSortedMap;

/**
 * The upgrade proposals and votes of an Alpha chain after its latest block, with the chain data
 * needed to evaluate them.
 *
 * @param committees the committee of every height up to the next one
 * @param closingBlocks the hashes of the blocks in which proposals were closed, by height
 */
public record GovernanceSnapshot(
    GenesisPairId pair,
    long height,
    ChainParameters parameters,
    long deltaMinAlphaBlocks,
    CommitteeHistory committees,
    GovernanceState state,
    PSortedMap<Long, Hash> closingBlocks) {
  /** Returns the committee of the next height. */
  public Committee nextCommittee() {
    return committees.current();
  }

  /** Returns the committee that votes on upgrades, or that voted on the approved upgrade. */
  public Committee sourceCommittee() {
    return state.approvedProposal().map(this::voters).orElseGet(this::nextCommittee);
  }

  /** Returns the committee that votes or voted on a proposal. */
  public Committee voters(Proposal proposal) {
    return committees.at(proposal.createdAtHeight());
  }

  /** Returns Alpha's genesis hash. */
  public Hash alphaGenesisHash() {
    return pair.alpha();
  }

  /**
   * Returns the context for checking a governance transaction that is sent now. It describes the
   * next block, which is the earliest that can include the transaction.
   */
  public GovernanceContext nextBlockContext() {
    return new GovernanceContext(
        pair.chain(ChainKind.ALPHA), parameters, nextCommittee(), height + 1, deltaMinAlphaBlocks);
  }
}
