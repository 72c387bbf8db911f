package org.alphadelta.protocol.governance;

import com.google.common.math.LongMath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;

/**
 * Decides validator changes at the start of each Alpha block, after any upgrade that is due and
 * before the block's transactions (docs/design.md#validator-changes). All methods are pure.
 *
 * <ol>
 *   <li>Approving a change lapses every other open proposal, for a change or for an upgrade, and no
 *       proposal is accepted until the change is effective. A vote is therefore only ever counted
 *       for the committee in which it was cast.
 *   <li>The governors can approve a change until an upgrade is certain, which it is from its freeze
 *       height on.
 *   <li>A validator's own request waits while a proposal can still pass, but for at most two voting
 *       periods, counted from the request or from the last change. So a proposal cannot block a
 *       rotation for ever, and no rotation can lapse a proposal that was made within one voting
 *       period after the last change.
 *   <li>A request never lapses an upgrade that has won its vote. Nor does it lapse new parameters
 *       that have won theirs, unless they were proposed after the request had waited its two
 *       periods.
 *   <li>New parameters are approved only after a notice period, which begins with the winning vote.
 *       A change of a member can therefore overtake them (docs/design.md#parameters).
 *   <li>A new version of the rules also needs five sixths of all validators to answer one <em>roll
 *       call</em> after that period. Each call forgets all earlier answers, so a validator that has
 *       stopped or gone back to an older build does not count. An earlier roll call, right after
 *       the proposal, only shows who is ready.
 * </ol>
 */
public final class ChangeSchedule {
  /** The number of blocks after which a newcomer is asked to sign a newer block. */
  static final long CHALLENGE_BLOCKS = 32;

  /** The number of blocks after a change in which no request is approved, so proposals get in. */
  static final long GAP_BLOCKS = 10;

  private ChangeSchedule() {}

  /**
   * The result of {@link #decideAndApplyDueChanges}: the new state, and the committee of the next
   * height.
   */
  public record Advanced(GovernanceState state, Committee next) {}

  /**
   * Applies, approves and closes the changes that are due at {@code context.height()}.
   *
   * @param previous the hash of the block before that height
   */
  public static Advanced decideAndApplyDueChanges(
      GovernanceContext context, Hash previous, GovernanceState state) {
    Committee committee = context.committee();
    if (state.approvedProposal().isPresent()) {
      return new Advanced(lapseMatching(state, context.height(), proposal -> true), committee);
    }
    Optional<ChangeProposal> scheduled = state.changes().scheduled();
    if (scheduled.isPresent()) {
      return scheduled.get().effectiveHeight().orElseThrow() == context.height() + 1
          ? applyScheduledChange(context, state, scheduled.get())
          : new Advanced(state, committee);
    }
    List<ChangeProposal> open = state.changes().openChanges();
    Optional<ChangeProposal> voted =
        open.stream()
            .filter(proposal -> hasPassed(proposal, context, state))
            .min(
                Comparator.comparing(
                    ChangeProposal::hasWonParameterVote)); // the oldest, but parameters last
    if (voted.isPresent()) {
      return new Advanced(scheduleAndLapseOthers(state, voted.get(), context.height()), committee);
    }
    GovernanceState reviewed = closeFailedAndRenewChallenges(context, previous, state);
    return new Advanced(
        findDueRotationOrLeave(context, reviewed)
            .map(request -> scheduleAndLapseOthers(reviewed, request, context.height()))
            .orElse(reviewed),
        committee);
  }

  public static long votesNeeded(Committee committee) {
    return Math.max(1, Quorum.governanceThreshold(committee.keys(Role.GOVERNOR).size()));
  }

  /**
   * Returns how many validators must confirm a new version of the rules: five sixths, rounded up.
   */
  public static int confirmationsNeededForNewRules(Committee committee) {
    return Math.ceilDiv(5 * committee.size(), 6);
  }

  /**
   * Returns the last height at which proposals can hold back a request, unless another change comes
   * first, or an upgrade or new parameters win their vote.
   */
  public static long maxDeferralHeight(
      ChangeProposal request, ValidatorChanges changes, ChainParameters parameters) {
    long since = Math.max(request.createdAtHeight(), changes.lastEffectiveHeight());
    return LongMath.saturatedAdd(since, LongMath.saturatedMultiply(2, parameters.votingPeriod()));
  }

  /** Returns the activation height of an upgrade that was certain before this block. */
  static Optional<Long> scheduledUpgradeHeight(GovernanceContext context, GovernanceState state) {
    return ScheduledActivation.of(
        state, context.parameters(), context.committee(), context.height() - 1);
  }

  private static boolean hasPassed(
      ChangeProposal proposal, GovernanceContext context, GovernanceState state) {
    return proposal.count(Ballot.YES) >= votesNeeded(context.committee())
        && !proposal.awaitsNewcomerSyncProof()
        && context.height() > proposal.noticeEndsHeight()
        && (proposal.change().newRulesVersion().isEmpty()
            || haveEnoughConfirmedNewRules(proposal, context.committee()))
        && scheduledUpgradeHeight(context, state).isEmpty();
  }

  private static boolean haveEnoughConfirmedNewRules(ChangeProposal proposal, Committee committee) {
    return proposal.confirmed().size() >= confirmationsNeededForNewRules(committee)
        && proposal.challenges().getLast().height() >= proposal.noticeEndsHeight();
  }

  /** Returns whether validators are asked to sign the block at {@code last} for a new version. */
  private static boolean isRollCallDue(ChangeProposal proposal, long last) {
    long sinceNotice = last - proposal.noticeEndsHeight();
    return proposal.change().newRulesVersion().isPresent()
        && (last == proposal.createdAtHeight()
            || (proposal.hasWonParameterVote()
                && sinceNotice >= 0
                && sinceNotice % proposal.rollCallIntervalBlocks() == 0));
  }

  /** Closes the proposals that can no longer pass, and renews the challenges of the others. */
  private static GovernanceState closeFailedAndRenewChallenges(
      GovernanceContext context, Hash previous, GovernanceState state) {
    GovernanceState after = state;
    long height = context.height();
    for (ChangeProposal proposal : state.changes().openChanges()) {
      if (proposal.change().needsNoVotes()) {
        continue;
      }
      long possible = context.committee().keys(Role.GOVERNOR).size() - proposal.count(Ballot.NO);
      if (possible < votesNeeded(context.committee())) {
        after = after.with(proposal.withClosure(ChangeStatus.REJECTED, height));
      } else if (height > proposal.expiryHeight()) {
        after = after.with(proposal.withClosure(ChangeStatus.EXPIRED, height));
      } else if (proposal.awaitsNewcomerSyncProof()
          && (height - 1 - proposal.createdAtHeight()) % CHALLENGE_BLOCKS == 0) {
        after = after.with(proposal.withSyncChallenge(new BlockId(height - 1, previous)));
      } else if (isRollCallDue(proposal, height - 1)) {
        after = after.with(proposal.withNewReadinessRollCall(new BlockId(height - 1, previous)));
      }
    }
    return after;
  }

  /** Returns the oldest request, if it need not wait any longer. */
  private static Optional<ChangeProposal> findDueRotationOrLeave(
      GovernanceContext context, GovernanceState state) {
    ValidatorChanges changes = state.changes();
    long height = context.height();
    long last = changes.lastEffectiveHeight();
    Optional<ChangeProposal> oldest =
        changes.openChanges().stream().filter(one -> one.change().needsNoVotes()).findFirst();
    if (oldest.isEmpty() || (last > 0 && height < last + GAP_BLOCKS)) {
      return Optional.empty();
    }
    long freeze = context.parameters().freeze();
    List<Proposal> upgrades =
        state.openProposals().stream()
            .filter(one -> Tally.canStillPass(one, state, context.committee(), freeze, height - 1))
            .toList();
    if (upgrades.stream().anyMatch(upgrade -> height > upgrade.votingEndsHeight())) {
      return Optional.empty();
    }
    boolean voting =
        !upgrades.isEmpty()
            || changes.openChanges().stream().anyMatch(one -> !one.change().needsNoVotes());
    long patienceEnds = maxDeferralHeight(oldest.get(), changes, context.parameters());
    boolean inNotice =
        changes.openChanges().stream()
            .anyMatch(one -> one.hasWonParameterVote() && one.createdAtHeight() <= patienceEnds);
    return oldest.filter(request -> !inNotice && (!voting || height > patienceEnds));
  }

  private static GovernanceState scheduleAndLapseOthers(
      GovernanceState state, ChangeProposal approved, long height) {
    GovernanceState scheduled = state.with(approved.withClosure(ChangeStatus.SCHEDULED, height));
    return Governance.lapseOpenProposals(
        lapseMatching(scheduled, height, other -> !other.change().needsNoVotes()), height);
  }

  private static Advanced applyScheduledChange(
      GovernanceContext context, GovernanceState state, ChangeProposal scheduled) {
    Committee next = scheduled.change().applyTo(context.committee());
    GovernanceState after =
        state.with(scheduled.withClosure(ChangeStatus.EFFECTIVE, scheduled.closedAtHeight()));
    return new Advanced(
        lapseMatching(
            after,
            context.height(),
            request ->
                ChangeRules.checkApplicable(request.change(), next, after.changes()).isPresent()),
        next);
  }

  private static GovernanceState lapseMatching(
      GovernanceState state, long height, Predicate<ChangeProposal> lapses) {
    GovernanceState after = state;
    for (ChangeProposal proposal : state.changes().openChanges()) {
      after =
          lapses.test(proposal)
              ? after.with(proposal.withClosure(ChangeStatus.LAPSED, height))
              : after;
    }
    return after;
  }
}
