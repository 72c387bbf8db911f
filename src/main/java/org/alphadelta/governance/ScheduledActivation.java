package org.alphadelta.governance;

import java.util.Comparator;
import java.util.Optional;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;

/**
 * The height at which a chain activates its upgrade, as soon as nothing can change that any more:
 * votes are over, and from the freeze on readiness does not count.
 */
public final class ScheduledActivation {
  private ScheduledActivation() {}

  /** Height of the upgrade; empty while none is certain, and present for good once it is. */
  public static Optional<Long> of(GovernanceSnapshot chain) {
    return of(chain.state(), chain.parameters(), chain.next(), chain.height());
  }

  /** {@code committee}: of the next height; {@code height}: of the newest block. */
  static Optional<Long> of(
      GovernanceState state, ChainParameters parameters, Committee committee, long height) {
    return state
        .approved()
        .or(() -> certain(state, committee, parameters.freeze(), height))
        .map(ScheduledActivation::height);
  }

  /**
   * The open proposal that the chain will approve. Of several it is the first to be evaluated, and
   * all others will lapse.
   */
  static Optional<Proposal> certain(
      GovernanceState state, Committee committee, long freeze, long height) {
    return state.proposals().values().stream()
        .filter(proposal -> proposal.status() == ProposalStatus.OPEN)
        .filter(proposal -> height >= height(proposal) - freeze)
        .filter(proposal -> Approval.evaluate(proposal, state, committee).approved())
        .min(
            Comparator.comparingLong(ScheduledActivation::height)
                .thenComparing(Governance.FIRST_COME));
  }

  private static long height(Proposal proposal) {
    return proposal.terms().activationHeight();
  }
}
