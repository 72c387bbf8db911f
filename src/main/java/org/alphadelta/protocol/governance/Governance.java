package org.alphadelta.protocol.governance;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.GovernanceOutcome.Accepted;
import org.alphadelta.protocol.governance.GovernanceOutcome.Refused;

/**
 * The on-chain rules for submitting and withdrawing upgrade proposals, voting on them and reporting
 * readiness for them ({@code docs/reference/governance.md}). All methods are pure. The caller
 * verifies the signatures and sequence numbers of transactions.
 *
 * <p>A submitted proposal is {@code OPEN}. These are the legal transitions, and every other status
 * is final:
 *
 * <ul>
 *   <li>OPEN to WITHDRAWN: its proposer withdraws it before voting ends.
 *   <li>OPEN to APPROVED: every {@link Approval} rule holds at its activation height.
 *   <li>OPEN to REJECTED: a rule fails at its activation height.
 *   <li>OPEN to LAPSED: another proposal, or a validator change, is approved first.
 * </ul>
 */
public final class Governance {
  private Governance() {}

  /**
   * The result of {@link #approveOrRejectDueProposals}: the new state, and the id of the approved
   * proposal, if any.
   */
  public record Closed(GovernanceState state, Optional<Hash> approved) {}

  /** Submits a proposal. Its id is derived from the terms, the proposer and the sequence number. */
  public static GovernanceOutcome submit(
      GovernanceContext context,
      GovernanceState state,
      PublicKey proposer,
      long sequence,
      ProposalTerms terms) {
    GovernanceOutcome outcome =
        submitWithoutCheckingTerms(context, state, proposer, sequence, terms);
    return outcome instanceof Refused
        ? outcome
        : ProposalRules.checkTerms(terms, context.chain(), context.committee())
            .or(() -> ProposalRules.checkIdentities(terms, context.committee()))
            .<GovernanceOutcome>map(Refused::new)
            .orElse(outcome);
  }

  /**
   * Submits a proposal without the expensive {@link ProposalRules#checkTerms}. The result of that
   * check changes only with the committee, so the mempool runs it once, after the signature check.
   */
  public static GovernanceOutcome submitWithoutCheckingTerms(
      GovernanceContext context,
      GovernanceState state,
      PublicKey proposer,
      long sequence,
      ProposalTerms terms) {
    Hash id = terms.id(context.chain(), proposer, sequence);
    Optional<Rejection> refused =
        checkProposer(context, state, proposer)
            .or(() -> ChangeRules.checkNoChangeScheduled(context, state.changes()))
            .or(() -> checkNoRetiredKeys(state, terms))
            .or(() -> checkIdFree(state, id))
            .or(
                () ->
                    ProposalRules.checkHeights(
                        terms.activationHeight(),
                        context.height(),
                        context.parameters(),
                        context.committee().size()));
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    return new Accepted(
        state.with(
            new Proposal(
                id,
                terms,
                proposer,
                sequence,
                context.height(),
                context.height() + context.parameters().votingPeriod(),
                BallotCount.NONE,
                BallotCount.NONE,
                ProposalStatus.OPEN)));
  }

  /**
   * Records a vote on an upgrade proposal. Votes are accepted up to and including the proposal's
   * last voting height, and a Yes cannot be changed. A vote is free, so it can be changed to No or
   * Abstain only {@link CastBallot#MAX_CHANGES} times. A change to Yes is always possible.
   */
  public static GovernanceOutcome vote(
      GovernanceContext context,
      GovernanceState state,
      PublicKey voter,
      Hash id,
      Ballot ballot,
      Hash transaction) {
    Optional<Rejection> refused = checkMemberAndProposalOpen(context, state, voter, id);
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    Proposal proposal = state.proposal(id).orElseThrow();
    Optional<CastBallot> before = state.vote(id, voter);
    Optional<Rejection> unchangeable =
        checkVotingOpen(proposal, context.height())
            .or(() -> before.flatMap(cast -> checkBallotChange(cast, ballot)));
    if (unchangeable.isPresent()) {
      return new Refused(unchangeable.get());
    }
    Role role = context.committee().role(voter).orElseThrow();
    int changes = before.map(cast -> cast.changes() + 1).orElse(0);
    return new Accepted(
        state
            .with(
                new VoteKey(id, voter),
                new CastBallot(ballot, context.height(), transaction, changes))
            .with(recount(proposal, role, before.map(CastBallot::ballot), ballot)));
  }

  /** Checks that a block at this height can hold a vote on a proposal. */
  public static Optional<Rejection> checkVotingOpen(Proposal proposal, long height) {
    if (proposal.status() != ProposalStatus.OPEN) {
      return Optional.of(GovernanceRejections.notOpen(proposal.id(), proposal.status()));
    }
    return height > proposal.votingEndsHeight()
        ? Optional.of(GovernanceRejections.votingOver(height, proposal.votingEndsHeight()))
        : Optional.empty();
  }

  /** Checks that a voter may replace its vote {@code before} with {@code ballot}. */
  public static Optional<Rejection> checkBallotChange(CastBallot before, Ballot ballot) {
    if (before.ballot() == Ballot.YES) {
      return Optional.of(GovernanceRejections.yesIsFinal(ballot));
    }
    if (before.ballot() == ballot) {
      return Optional.of(GovernanceRejections.sameBallot(ballot));
    }
    return ballot != Ballot.YES && before.changes() >= CastBallot.MAX_CHANGES
        ? Optional.of(GovernanceRejections.tooManyChanges(before))
        : Optional.empty();
  }

  /**
   * Records a Yes voter's readiness report: the genesis hashes that it computed for the upgrade's
   * new chains. Reports are accepted up to and including their deadline, the freeze height. Hashes
   * that differ from the proposal's are recorded for everybody to see, but the voter does not count
   * as ready.
   */
  public static GovernanceOutcome attestReadiness(
      GovernanceContext context,
      GovernanceState state,
      PublicKey voter,
      Hash id,
      Hash alpha,
      Hash delta) {
    Optional<Rejection> refused = checkMemberAndProposalOpen(context, state, voter, id);
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    long freeze = state.proposal(id).orElseThrow().freezeHeight(context.parameters());
    if (context.height() > freeze) {
      return new Refused(GovernanceRejections.readinessDeadlinePassed(context.height(), freeze));
    }
    if (state.vote(id, voter).filter(v -> v.ballot() == Ballot.YES).isEmpty()) {
      return new Refused(GovernanceRejections.readinessWithoutYes(voter));
    }
    Optional<Readiness> before = state.readiness(id, voter);
    if (before.isPresent()) {
      return new Refused(GovernanceRejections.alreadyAttested(voter, before.get().height()));
    }
    return new Accepted(
        state.with(new VoteKey(id, voter), new Readiness(alpha, delta, context.height())));
  }

  /** Withdraws a proposal. Only its proposer may do so, and only until voting ends. */
  public static GovernanceOutcome withdraw(
      GovernanceContext context, GovernanceState state, PublicKey sender, Hash id) {
    Optional<Rejection> refused = checkMemberAndProposalOpen(context, state, sender, id);
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    Proposal proposal = state.proposal(id).orElseThrow();
    Optional<Rejection> barred = checkWithdrawal(proposal, sender, context.height());
    return barred.isPresent()
        ? new Refused(barred.get())
        : new Accepted(state.withClosure(proposal, ProposalStatus.WITHDRAWN, context.height()));
  }

  /** Checks that a block at this height can hold a member's withdrawal of a proposal. */
  public static Optional<Rejection> checkWithdrawal(
      Proposal proposal, PublicKey sender, long height) {
    return proposal.proposer().equals(sender)
        ? checkVotingOpen(proposal, height)
        : Optional.of(GovernanceRejections.notTheProposer(sender, proposal));
  }

  /**
   * Approves or rejects the upgrade proposals whose activation height is {@code context.height()}.
   * This runs before the block's transactions. Proposals are evaluated oldest first, then by id.
   * Once one is approved, all other open proposals are closed as lapsed.
   */
  public static Closed approveOrRejectDueProposals(
      GovernanceContext context, GovernanceState state) {
    List<Proposal> due =
        state.openProposals().stream()
            .filter(p -> p.terms().activationHeight() == context.height())
            .sorted(DecisionOrder.OF_PROPOSALS)
            .toList();
    GovernanceState after = state;
    for (Proposal proposal : due) {
      if (Approval.evaluate(proposal, after, context.committee()).approved()) {
        return new Closed(
            lapseOpenProposals(
                after.withClosure(proposal, ProposalStatus.APPROVED, context.height()),
                context.height()),
            Optional.of(proposal.id()));
      }
      after = after.withClosure(proposal, ProposalStatus.REJECTED, context.height());
    }
    return new Closed(after, Optional.empty());
  }

  /** Closes all open upgrade proposals as lapsed. */
  static GovernanceState lapseOpenProposals(GovernanceState state, long height) {
    GovernanceState after = state;
    for (Proposal proposal : state.openProposals()) {
      after = after.withClosure(proposal, ProposalStatus.LAPSED, height);
    }
    return after;
  }

  private static Optional<Rejection> checkProposer(
      GovernanceContext context, GovernanceState state, PublicKey proposer) {
    if (context.chain().kind() != ChainKind.ALPHA) {
      return Optional.of(GovernanceRejections.notAlpha(context.chain().kind()));
    }
    Optional<Proposal> approved = state.approvedProposal();
    if (approved.isPresent()) {
      return Optional.of(GovernanceRejections.upgradeApproved(approved.get().id()));
    }
    if (!context.committee().contains(proposer)) {
      return Optional.of(GovernanceRejections.notAMember(proposer));
    }
    Optional<Rejection> early =
        ProposalRules.checkNotTooEarly(context.height(), context.deltaMinAlphaBlocks());
    if (early.isPresent()) {
      return early;
    }
    Optional<Proposal> open = state.openProposalOf(proposer);
    if (open.isPresent()) {
      return Optional.of(
          GovernanceRejections.proposerHasOpenProposal(
              new Address(context.chain().network(), proposer), open.get().id()));
    }
    return state
        .lastClosingHeightOf(proposer)
        .flatMap(
            closed -> ProposalRules.checkPauseOver(context.height(), closed, context.parameters()));
  }

  /** A key that has left may be stolen, so an outdated list of members must not bring it back. */
  private static Optional<Rejection> checkNoRetiredKeys(
      GovernanceState state, ProposalTerms terms) {
    return terms.successor().keys().stream()
        .filter(key -> state.changes().findChangeThatRemoved(key).isPresent())
        .findFirst()
        .map(ChangeRejections::retiredKeyInNewCommittee);
  }

  private static Optional<Rejection> checkIdFree(GovernanceState state, Hash id) {
    return state.proposal(id).map(p -> GovernanceRejections.proposalExists(id, p.status()));
  }

  private static Optional<Rejection> checkMemberAndProposalOpen(
      GovernanceContext context, GovernanceState state, PublicKey sender, Hash id) {
    if (context.chain().kind() != ChainKind.ALPHA) {
      return Optional.of(GovernanceRejections.notAlpha(context.chain().kind()));
    }
    if (!context.committee().contains(sender)) {
      return Optional.of(GovernanceRejections.notAMember(sender));
    }
    Optional<Proposal> proposal = state.proposal(id);
    if (proposal.isEmpty()) {
      return Optional.of(GovernanceRejections.unknownProposal(id));
    }
    return proposal
        .filter(p -> p.status() != ProposalStatus.OPEN)
        .map(p -> GovernanceRejections.notOpen(id, p.status()));
  }

  private static Proposal recount(
      Proposal proposal, Role role, Optional<Ballot> before, Ballot now) {
    return switch (role) {
      case GOVERNOR ->
          proposal.withCounts(replaceBallot(proposal.governors(), before, now), proposal.publics());
      case PUBLIC ->
          proposal.withCounts(proposal.governors(), replaceBallot(proposal.publics(), before, now));
    };
  }

  private static BallotCount replaceBallot(BallotCount count, Optional<Ballot> before, Ballot now) {
    return before.map(count::minus).orElse(count).plus(now);
  }
}
