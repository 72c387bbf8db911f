package org.alphadelta.governance;

import static java.util.Comparator.comparingLong;

import java.util.Optional;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;

/**
 * Determines the activation height of an upgrade as soon as its approval is certain. That is the
 * case from the freeze height on, when neither votes nor readiness can change.
 */
public final class ScheduledActivation {
  private ScheduledActivation() {}

  /**
   * Returns the activation height, or empty while no upgrade is certain. Once present, it never
   * changes.
   */
  public static Optional<Long> of(GovernanceSnapshot chain) {
    return of(chain.state(), chain.parameters(), chain.next(), chain.height());
  }

  /**
   * Returns the activation height, given the latest block's {@code height} and the next height's
   * {@code committee}.
   */
  static Optional<Long> of(
      GovernanceState state, ChainParameters parameters, Committee committee, long height) {
    return state
        .approved()
        .or(() -> certain(state, committee, parameters.freeze(), height))
        .map(ScheduledActivation::height);
  }

  /**
   * Returns the open proposal that the chain is certain to approve. If several pass, the first to
   * be evaluated wins and the others will lapse.
   */
  static Optional<Proposal> certain(
      GovernanceState state, Committee committee, long freeze, long height) {
    return state.proposals().values().stream()
        .filter(proposal -> proposal.status() == ProposalStatus.OPEN)
        .filter(proposal -> height >= height(proposal) - freeze)
        .filter(proposal -> Approval.evaluate(proposal, state, committee).approved())
        .min(comparingLong(ScheduledActivation::height).thenComparing(Governance.FIRST_COME));
  }

  private static long height(Proposal proposal) {
    return proposal.terms().activationHeight();
  }
}
