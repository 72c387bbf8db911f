package org.alphadelta.protocol.governance;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Lets a {@link GovernanceState} answer the chain's rules without reading its closed proposals. The
 * index is derived from the state and is not stored.
 *
 * @param lastClosed for each proposer, the height at which its most recent proposal was closed. A
 *     lapse is not the proposer's doing and does not count.
 */
record ProposalIndex(
    TreePMap<Hash, Proposal> open,
    Optional<Proposal> approved,
    TreePMap<PublicKey, Long> lastClosed,
    TreePSet<ClosedProposal> closings) {
  static final ProposalIndex EMPTY =
      new ProposalIndex(
          TreePMap.empty(),
          Optional.empty(),
          TreePMap.empty(),
          TreePSet.empty(ClosedProposal.OLDEST_FIRST));

  /** Returns the index after a proposal has been added or replaced. */
  ProposalIndex with(Proposal proposal) {
    return new ProposalIndex(
        proposal.status() == ProposalStatus.OPEN
            ? open.plus(proposal.id(), proposal)
            : open.minus(proposal.id()),
        proposal.status() == ProposalStatus.APPROVED ? Optional.of(proposal) : approved,
        lastClosed,
        closings);
  }

  ProposalIndex without(Hash proposal) {
    return new ProposalIndex(open.minus(proposal), approved, lastClosed, closings);
  }

  ProposalIndex withClosure(Proposal proposal, long height) {
    long last = Math.max(height, lastClosed.getOrDefault(proposal.proposer(), height));
    return new ProposalIndex(
            open,
            approved,
            proposal.status() == ProposalStatus.LAPSED
                ? lastClosed
                : lastClosed.plus(proposal.proposer(), last),
            closings.plus(new ClosedProposal(height, proposal.id())))
        .with(proposal);
  }
}
