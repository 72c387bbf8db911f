package org.alphadelta.protocol.governance.governor;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotAbandoned;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotCast;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeProposed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeRequested;
import org.alphadelta.protocol.governance.governor.ChangeEvent.DeltaFollowed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.Own;
import org.alphadelta.protocol.governance.governor.ChangeEvent.RequestAbandoned;
import org.alphadelta.protocol.governance.governor.ChangeEvent.Step;
import org.pcollections.TreePMap;

/**
 * What a node has journaled about validator changes, as rebuilt from the stream {@code validators}.
 * All methods are pure.
 *
 * @param recorded for each change, the number of its {@link ChangeEvent#steps} in the journal
 * @param followed for each chain, the number of changes that Delta has followed
 * @param requests the own proposal and the own request that are not on chain yet
 * @param ballots the last own vote on each change
 */
public record ChangeVoterState(
    TreePMap<Hash, Integer> recorded,
    TreePMap<Hash, Integer> followed,
    List<ChangeRequested> requests,
    TreePMap<Hash, BallotCast> ballots) {
  public static final ChangeVoterState EMPTY =
      new ChangeVoterState(TreePMap.empty(), TreePMap.empty(), List.of(), TreePMap.empty());

  /** The most steps in one journal write. A node that starts from a snapshot may find many. */
  public static final int MAX_STEPS = 1_000;

  /** The code of the refusal of a command while an earlier one is still being sent. */
  public static final String STILL_SENDING = "still-sending";

  public ChangeVoterState withEvent(ChangeEvent event) {
    return switch (event) {
      case ChangeRequested e ->
          with(
              Stream.concat(requestsWithout(e.chain(), e.change()).stream(), Stream.of(e)).toList(),
              ballots);
      case RequestAbandoned e -> with(requestsWithout(e.chain(), e.change()), ballots);
      case BallotCast e -> with(requests, ballots.plus(e.id(), e));
      case BallotAbandoned e -> with(requests, ballots.minus(e.id()));
      case DeltaFollowed e ->
          new ChangeVoterState(recorded, increment(followed, e.chain()), requests, ballots);
      case Step step ->
          new ChangeVoterState(
              increment(recorded, step.id()),
              followed,
              requests.stream().filter(own -> !showsInclusionOf(step, own)).toList(),
              ballots);
    };
  }

  /**
   * Returns this state without the decisions of other validators, whose journal a home may have
   * been given. Ask only the result what this validator is sending.
   */
  public ChangeVoterState withOnlyDecisionsOf(Predicate<PublicKey> isOwn) {
    return with(
        requests.stream().filter(one -> isOwn.test(one.sender())).toList(),
        ballots.minusAll(Maps.filterValues(ballots, one -> !isOwn.test(one.voter())).keySet()));
  }

  /** Returns whether this ballot is the last that the journal has for a change. */
  public boolean hasCast(Hash change, Ballot ballot) {
    return Stream.ofNullable(ballots.get(change)).anyMatch(own -> own.ballot() == ballot);
  }

  /**
   * Returns up to {@link #MAX_STEPS} steps that Alpha has made and the journal lacks, oldest first.
   *
   * @param handled an earlier state of the chain, all of whose steps are in the journal
   */
  public List<Step> unjournaledSteps(
      Hash chain, ValidatorChanges now, ValidatorChanges handled, CommitteeHistory committees) {
    return now.changedSince(handled).stream()
        .flatMap(
            one ->
                ChangeEvent.steps(chain, one, committees).stream()
                    .skip(recorded.getOrDefault(one.id(), 0)))
        .sorted(Comparator.comparingLong(Step::height))
        .limit(MAX_STEPS)
        .toList();
  }

  /** Returns the closing blocks that Delta has made for {@code changes} and the journal lacks. */
  public List<DeltaFollowed> unjournaledDeltaCommitteeChanges(
      Hash chain, ValidatorChanges changes, CommitteeHistory delta) {
    int known = followed.getOrDefault(chain, 0);
    if (known >= Math.min(changes.effective().size(), delta.successors().size())) {
      return List.of();
    }
    return Streams.zip(
            changes.effective().values().stream(),
            delta.successors().keySet().stream(),
            (change, height) -> new DeltaFollowed(chain, change.id(), height))
        .skip(known)
        .limit(MAX_STEPS)
        .toList();
  }

  /**
   * Returns why this validator must not send a new proposal or request now, if there is a reason.
   */
  public Optional<Rejection> checkMaySend(
      ChangeRequested asked, GovernanceContext next, GovernanceState state) {
    return findRejection(asked, next, state)
        .or(
            () ->
                requests.stream()
                    .filter(
                        own ->
                            isSameChainAndCategory(own, asked.chain(), asked.change())
                                && !own.change().equals(asked.change()))
                    .findFirst()
                    .map(own -> stillSending("an earlier change (" + own.change().kind() + ")")));
  }

  /** Returns whether the same proposal or request is already being sent. */
  public boolean isSending(ChangeRequested asked) {
    return requests.stream()
        .anyMatch(own -> own.chain().equals(asked.chain()) && own.change().equals(asked.change()));
  }

  /**
   * Returns the events that give up the own transactions that the chain can no longer accept. The
   * journal must hold all steps of {@code state}. A proposal or request is given up after one
   * voting period, so that a node that was down does not act on an old wish.
   */
  public List<Own> abandonmentEvents(GovernanceContext next, GovernanceState state) {
    Hash chain = next.chain().genesis();
    List<Own> events = new ArrayList<>();
    for (ChangeRequested own : requests) {
      if (own.chain().equals(chain) && own.height() < next.height()) {
        boolean late = next.height() - own.height() > next.parameters().votingPeriod();
        findRejection(own, next, state)
            .map(Rejection::message)
            .or(
                () ->
                    late
                        ? Optional.of("No block included it within a voting period.")
                        : Optional.empty())
            .ifPresent(why -> events.add(new RequestAbandoned(chain, own.change(), why)));
      }
    }
    return events;
  }

  private static Optional<Rejection> findRejection(
      ChangeRequested own, GovernanceContext next, GovernanceState state) {
    return findRejection(ChangeRules.propose(next, state, own.sender(), 0, own.change()));
  }

  /** Returns why the chain would refuse a vote, if it would. */
  public static Optional<Rejection> findRejection(
      BallotCast own, GovernanceContext next, GovernanceState state) {
    return findRejection(ChangeRules.vote(next, state, own.voter(), own.id(), own.ballot()));
  }

  private static Optional<Rejection> findRejection(GovernanceOutcome outcome) {
    return outcome instanceof GovernanceOutcome.Refused(Rejection why)
        ? Optional.of(why)
        : Optional.empty();
  }

  private static Rejection stillSending(String what) {
    return Rejection.of(
        STILL_SENDING,
        "This validator is still sending " + what + ". Wait until a block includes it.");
  }

  private static boolean showsInclusionOf(Step step, ChangeRequested own) {
    return step instanceof ChangeProposed e
        && isSameChainAndCategory(own, e.chain(), e.change())
        && e.proposer().equals(own.sender())
        && e.height() > own.height();
  }

  /** The chain allows a validator one open proposal and one open request. */
  private static boolean isSameChainAndCategory(
      ChangeRequested own, Hash chain, ValidatorChange change) {
    return own.chain().equals(chain) && own.change().needsNoVotes() == change.needsNoVotes();
  }

  private List<ChangeRequested> requestsWithout(Hash chain, ValidatorChange change) {
    return requests.stream().filter(own -> !isSameChainAndCategory(own, chain, change)).toList();
  }

  private ChangeVoterState with(
      List<ChangeRequested> newRequests, TreePMap<Hash, BallotCast> newBallots) {
    return new ChangeVoterState(recorded, followed, newRequests, newBallots);
  }

  private static TreePMap<Hash, Integer> increment(TreePMap<Hash, Integer> counts, Hash key) {
    return counts.plus(key, counts.getOrDefault(key, 0) + 1);
  }
}
