package org.alphadelta.protocol.governance;

import java.util.Optional;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;

/**
 * Determines the height at which an upgrade will activate, as soon as its approval is certain.
 * Approval is certain once the proposal meets all rules and the deadlines for votes and readiness
 * reports have passed.
 */
public final class ScheduledActivation {
  private ScheduledActivation() {}

  /**
   * Returns the height at which this chain's upgrade activates, or empty while no upgrade is
   * certain to be approved. Once present, the result never changes.
   */
  public static Optional<Long> of(GovernanceSnapshot chain) {
    return of(chain.state(), chain.parameters(), chain.nextCommittee(), chain.height());
  }

  /**
   * Returns the height at which an upgrade activates, or empty while no upgrade is certain to be
   * approved. {@code height} is that of the latest block, and {@code committee} is the committee of
   * the next height.
   */
  static Optional<Long> of(
      GovernanceState state, ChainParameters parameters, Committee committee, long height) {
    return state
        .approvedProposal()
        .or(() -> findCertainProposal(state, committee, parameters.freeze(), height))
        .map(ScheduledActivation::activationHeight);
  }

  /**
   * Returns the open upgrade proposal that is certain to be approved, because it meets all rules
   * and its votes and readiness reports can no longer change. If several qualify, returns the one
   * that the chain will evaluate first.
   */
  static Optional<Proposal> findCertainProposal(
      GovernanceState state, Committee committee, long freeze, long height) {
    return state.openProposals().stream()
        .filter(proposal -> height >= activationHeight(proposal) - freeze)
        .filter(proposal -> Approval.evaluate(proposal, state, committee).approved())
        .min(DecisionOrder.OF_PROPOSALS);
  }

  private static long activationHeight(Proposal proposal) {
    return proposal.terms().activationHeight();
  }
}
