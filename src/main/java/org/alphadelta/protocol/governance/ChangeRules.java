package org.alphadelta.protocol.governance;

import com.google.common.math.LongMath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.GovernanceOutcome.Accepted;
import org.alphadelta.protocol.governance.GovernanceOutcome.Refused;

/**
 * The on-chain rules for proposing validator changes, voting on them and confirming that a newcomer
 * is in sync ({@code docs/tasks/change-validators.md}). {@link ChangeSchedule} decides them. All
 * methods are pure. The caller verifies sequence numbers and signatures, including that of an
 * {@link Application}.
 *
 * <p>A new change is {@code OPEN}. These are the legal transitions, and every other status is
 * final:
 *
 * <ul>
 *   <li>OPEN to SCHEDULED: 67 % of the governors voted Yes and any newcomer has confirmed, or it is
 *       the turn of a validator's own request. New parameters also need their notice period, and a
 *       new version of the rules a roll call.
 *   <li>SCHEDULED to EFFECTIVE: the block before the effective height names the new committee.
 *   <li>OPEN to REJECTED: so many governors voted No that 67 % cannot be reached.
 *   <li>OPEN to WITHDRAWN: its proposer voted No.
 *   <li>OPEN to EXPIRED: the voting period has ended, and so has any roll call after a notice
 *       period.
 *   <li>OPEN to LAPSED: another change or an upgrade was approved first. A request has no votes, so
 *       it outlives another change unless that change makes it invalid.
 * </ul>
 */
public final class ChangeRules {
  /** The number of Alpha blocks from the approval of a change to its effective height. */
  public static final long DELAY_BLOCKS = 10;

  /** How often one validator may get a new key within one voting period by rotating. */
  public static final int MAX_ROTATIONS = 3;

  private ChangeRules() {}

  /** Opens a governor's proposal or a validator's own request. */
  public static GovernanceOutcome propose(
      GovernanceContext context,
      GovernanceState state,
      PublicKey sender,
      long sequence,
      ValidatorChange asked) {
    ValidatorChanges changes = state.changes();
    ValidatorChange change = asked.mapMemberKey(key -> changes.newestKey(key, context.committee()));
    Optional<Rejection> refused =
        checkSenderEligible(context, state, sender, change)
            .or(() -> checkNotEarlyOrUpgradeScheduled(context, state))
            .or(
                () ->
                    change.needsNoVotes()
                        ? checkOwnRotationOrLeave(context, changes, sender, change)
                        : checkMayProposeNow(context, changes, sender))
            .or(() -> checkParametersCurrent(change, context))
            .or(() -> checkApplicable(change, context.committee(), changes))
            .or(() -> HistoryBudget.checkRoomForChange(context, changes, change));
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    long height = context.height();
    return acceptWith(
        state,
        new ChangeProposal(
            asked.id(context.chain(), sender, sequence),
            change,
            sender,
            height,
            LongMath.saturatedAdd(height, context.parameters().votingPeriod()),
            List.of(),
            List.of(),
            0,
            ChangeStatus.OPEN,
            0));
  }

  /** Checks that a change can be applied to a committee, whoever asks for it and whenever. */
  public static Optional<Rejection> checkApplicable(
      ValidatorChange change, Committee committee, ValidatorChanges changes) {
    if (change instanceof ValidatorChange.SetParameters set) {
      return ParameterBounds.check(set.before(), set.after(), committee.size());
    }
    Optional<PublicKey> outsider = change.member().filter(key -> !committee.contains(key));
    if (outsider.isPresent()) {
      return Optional.of(ChangeRejections.unknownValidator(outsider.get()));
    }
    if (change instanceof ValidatorChange.SetRole set
        && committee.role(set.validator()).orElseThrow() == set.role()) {
      return Optional.of(ChangeRejections.sameRole(set));
    }
    if (change instanceof ValidatorChange.Add && committee.size() == Committee.MAX_MEMBERS) {
      return Optional.of(ChangeRejections.committeeFull());
    }
    return change
        .incomingApplication()
        .flatMap(application -> checkApplication(application, change, committee, changes))
        .or(
            () ->
                change.applyTo(committee).keys(Role.GOVERNOR).isEmpty()
                    ? Optional.of(ChangeRejections.noGovernorLeft())
                    : Optional.empty());
  }

  /** Records a governor's Yes or No, which is final. The proposer's No withdraws the proposal. */
  public static GovernanceOutcome vote(
      GovernanceContext context, GovernanceState state, PublicKey voter, Hash id, Ballot ballot) {
    Optional<Rejection> refused = checkOpen(state, id).or(() -> checkGovernor(context, voter));
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    ChangeProposal proposal = state.changes().get(id).orElseThrow();
    if (proposal.change().needsNoVotes()) {
      return new Refused(ChangeRejections.needsNoVotes(id));
    }
    if (ballot == Ballot.NO && voter.equals(proposal.proposer())) {
      return acceptWith(state, proposal.withClosure(ChangeStatus.WITHDRAWN, context.height()));
    }
    Optional<ChangeVote> before = proposal.findVote(voter);
    return before.isPresent()
        ? new Refused(ChangeRejections.alreadyVoted(before.get()))
        : acceptWith(
            state,
            startNoticeIfWon(
                proposal.with(new ChangeVote(voter, ballot, context.height())), context));
  }

  /** Starts the notice period of new parameters with the Yes that wins their vote. */
  private static ChangeProposal startNoticeIfWon(
      ChangeProposal proposal, GovernanceContext context) {
    return proposal.change() instanceof ValidatorChange.SetParameters
            && !proposal.hasWonParameterVote()
            && proposal.count(Ballot.YES) >= ChangeSchedule.votesNeeded(context.committee())
        ? proposal.withNoticeEnd(
            LongMath.saturatedAdd(context.height(), context.parameters().notice()))
        : proposal;
  }

  /**
   * Records that the incoming key of a change has signed one of its recent {@code challenges}, or
   * that a validator has answered the roll call for a new version of the rules.
   */
  public static GovernanceOutcome recordSyncConfirmation(
      GovernanceContext context, GovernanceState state, PublicKey sender, Hash id, BlockId block) {
    Optional<Rejection> refused = checkOpen(state, id);
    if (refused.isPresent()) {
      return new Refused(refused.get());
    }
    ChangeProposal proposal = state.changes().get(id).orElseThrow();
    if (!proposal.awaitsConfirmationOf(sender, context.committee())) {
      return new Refused(ChangeRejections.confirmationNotAwaited(id, sender));
    }
    return proposal.challenges().contains(block)
        ? acceptWith(state, proposal.withConfirmation(sender, block, context.height()))
        : new Refused(ChangeRejections.notInSync(block));
  }

  /** Refuses a proposal of any kind while its voters are about to be replaced. */
  static Optional<Rejection> checkNoChangeScheduled(
      GovernanceContext context, ValidatorChanges changes) {
    long effective = changes.lastEffectiveHeight();
    return context.height() < effective
        ? Optional.of(ChangeRejections.changeScheduled(effective))
        : Optional.empty();
  }

  private static Optional<Rejection> checkSenderEligible(
      GovernanceContext context, GovernanceState state, PublicKey sender, ValidatorChange change) {
    if (context.chain().kind() != ChainKind.ALPHA) {
      return Optional.of(GovernanceRejections.notAlpha(context.chain().kind()));
    }
    if (!context.committee().contains(sender)) {
      return Optional.of(GovernanceRejections.notAMember(sender));
    }
    ValidatorChanges changes = state.changes();
    return Stream.concat(
            changes.openChanges().stream(),
            changes.scheduled().filter(one -> one.change().needsNoVotes()).stream())
        .filter(
            one ->
                one.proposer().equals(sender)
                    && one.change().needsNoVotes() == change.needsNoVotes())
        .findFirst()
        .map(ChangeRejections::alreadyOpen)
        .or(() -> change.needsNoVotes() ? Optional.empty() : checkGovernor(context, sender));
  }

  /** Delta's first block must be free to refer to a block of the genesis committee. */
  private static Optional<Rejection> checkNotEarlyOrUpgradeScheduled(
      GovernanceContext context, GovernanceState state) {
    return ProposalRules.checkNotTooEarly(context.height(), context.deltaMinAlphaBlocks())
        .or(
            () ->
                ChangeSchedule.scheduledUpgradeHeight(context, state)
                    .map(ChangeRejections::upgradeScheduled));
  }

  private static Optional<Rejection> checkParametersCurrent(
      ValidatorChange change, GovernanceContext context) {
    return change instanceof ValidatorChange.SetParameters set
            && !set.before().equals(context.parameters())
        ? Optional.of(ChangeRejections.parametersOutdated())
        : Optional.empty();
  }

  private static Optional<Rejection> checkMayProposeNow(
      GovernanceContext context, ValidatorChanges changes, PublicKey sender) {
    return checkNoChangeScheduled(context, changes)
        .or(
            () ->
                changes
                    .lastRefusalHeightOf(sender)
                    .flatMap(
                        closed ->
                            ProposalRules.checkPauseOver(
                                context.height(), closed, context.parameters())));
  }

  /** Rotations are free, and every verifier must follow them. Their rate is therefore limited. */
  private static Optional<Rejection> checkOwnRotationOrLeave(
      GovernanceContext context,
      ValidatorChanges changes,
      PublicKey sender,
      ValidatorChange change) {
    if (!change.member().orElseThrow().equals(sender)) {
      return Optional.of(ChangeRejections.notTheValidator(sender));
    }
    if (changes.effective().containsKey(context.height() + 1)) {
      // This block has already named the next committee, and checked the older requests against it.
      return checkNoChangeScheduled(context, changes);
    }
    Optional<PublicKey> earlier =
        change instanceof ValidatorChange.Rotate ? Optional.of(sender) : Optional.empty();
    for (int i = 1; i < MAX_ROTATIONS; i++) {
      earlier =
          earlier.filter(key -> rotationTo(key, changes).isPresent()).flatMap(changes::predecessor);
    }
    return earlier
        .flatMap(key -> rotationTo(key, changes))
        .flatMap(ChangeProposal::effectiveHeight)
        .map(since -> LongMath.saturatedAdd(since, context.parameters().votingPeriod()))
        .filter(next -> context.height() < next)
        .map(ChangeRejections::rotatesTooOften);
  }

  private static Optional<ChangeProposal> rotationTo(PublicKey key, ValidatorChanges changes) {
    return changes
        .findChangeThatAdded(key)
        .filter(entry -> entry.change() instanceof ValidatorChange.Rotate);
  }

  private static Optional<Rejection> checkApplication(
      Application application,
      ValidatorChange change,
      Committee committee,
      ValidatorChanges changes) {
    PublicKey key = application.key();
    boolean fits =
        application.rotates().equals(change.member().filter(old -> change.needsNoVotes()));
    return checkNewKey(key, committee, changes)
        .or(
            () ->
                fits ? Optional.empty() : Optional.of(ChangeRejections.wrongKindOfApplication(key)))
        .or(() -> application.name().flatMap(name -> checkName(name, change, committee)));
  }

  /**
   * A newcomer needs a name of its own. A new key for a member may only repeat that member's name.
   */
  private static Optional<Rejection> checkName(
      DisplayName name, ValidatorChange change, Committee committee) {
    if (change.member().isEmpty()) {
      return committee
          .findByLookalikeName(name)
          .flatMap(Member::name)
          .map(taken -> ChangeRejections.nameTaken(name, taken));
    }
    return change.member().flatMap(committee::name).equals(Optional.of(name))
        ? Optional.empty()
        : Optional.of(ChangeRejections.nameDiffers(name));
  }

  /** Checks that a key has never been in the committee. */
  public static Optional<Rejection> checkNewKey(
      PublicKey key, Committee committee, ValidatorChanges changes) {
    if (committee.contains(key)) {
      return Optional.of(ChangeRejections.alreadyMember(key));
    }
    // A first key that left before an upgrade would give two members one identity.
    return changes.findChangeThatRemoved(key).isPresent()
            || committee.key(new ValidatorId(key)).isPresent()
        ? Optional.of(ChangeRejections.keyRetired(key))
        : Optional.empty();
  }

  private static Optional<Rejection> checkGovernor(GovernanceContext context, PublicKey key) {
    return context.committee().role(key).equals(Optional.of(Role.GOVERNOR))
        ? Optional.empty()
        : Optional.of(ChangeRejections.notAGovernor(key));
  }

  private static Optional<Rejection> checkOpen(GovernanceState state, Hash id) {
    Optional<ChangeProposal> proposal = state.changes().get(id);
    return proposal.isEmpty()
        ? Optional.of(ChangeRejections.unknownChange(id))
        : proposal.filter(one -> one.status() != ChangeStatus.OPEN).map(ChangeRejections::notOpen);
  }

  private static GovernanceOutcome acceptWith(GovernanceState state, ChangeProposal proposal) {
    return new Accepted(state.with(proposal));
  }
}
