package org.alphadelta.protocol.governance.governor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.ClosedProposal;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorCommand.Observe;

/**
 * Compares a chain's governance state with this node's journal, and returns events for whatever the
 * journal lacks. The events are sorted by height, and within a height come in this order: new
 * proposals, votes, readiness reports, vote counts, closed proposals.
 *
 * <p>If the journal already records a proposal as closed, no votes or readiness reports are added
 * for it, because {@link GovernorState} has forgotten them.
 */
final class GovernanceDiff {
  private final GovernanceState known;
  private final Observe now;

  /** The proposals that the journal does not record as closed. */
  private final Collection<Proposal> changed;

  private final List<GovernorEvent> events = new ArrayList<>();

  private GovernanceDiff(GovernanceState known, Observe now) {
    this.known = known;
    this.now = now;
    this.changed =
        now.state().changedSince(known).stream()
            .filter(p -> known.closure(p.id()).isEmpty())
            .toList();
  }

  static List<GovernorEvent> eventsSince(GovernanceState known, Observe now) {
    GovernanceDiff diff = new GovernanceDiff(known, now);
    diff.addProposalEvents();
    diff.addVoteEvents();
    diff.addReadinessEvents();
    diff.addTallyEvents();
    diff.addStatusEvents();
    diff.events.sort(Comparator.comparingLong(event -> ((FromBlock) event).place().height()));
    return diff.events;
  }

  /**
   * Adds an event for each proposal that is on chain but not yet in the journal. The event shows
   * the proposal as open and without votes, because votes and status changes get their own events.
   */
  private void addProposalEvents() {
    changed.stream()
        .filter(p -> known.proposal(p.id()).isEmpty())
        .sorted(Comparator.comparingLong(Proposal::createdAtHeight).thenComparing(Proposal::id))
        .map(p -> p.withStatus(ProposalStatus.OPEN).withCounts(BallotCount.NONE, BallotCount.NONE))
        .forEach(p -> events.add(new GovernorEvent.ProposalRecorded(now.chain(), p)));
  }

  private void addVoteEvents() {
    changed.stream()
        .flatMap(p -> now.state().votesOn(p.id()).entrySet().stream())
        .filter(e -> !e.getValue().withoutChangeCount().equals(known.votes().get(e.getKey())))
        .sorted(Comparator.comparingLong(e -> e.getValue().height()))
        .forEach(
            e ->
                events.add(
                    new GovernorEvent.VoteRecorded(
                        now.chain(),
                        e.getKey().proposal(),
                        e.getKey().voter(),
                        role(e.getKey().voter(), e.getValue().height()),
                        e.getValue())));
  }

  private void addReadinessEvents() {
    changed.stream()
        .flatMap(p -> now.state().readinessOn(p.id()).entrySet().stream())
        .filter(e -> !e.getValue().equals(known.readiness().get(e.getKey())))
        .sorted(Comparator.comparingLong(e -> e.getValue().height()))
        .forEach(
            e ->
                events.add(
                    new GovernorEvent.ReadinessRecorded(
                        now.chain(), e.getKey().proposal(), e.getKey().voter(), e.getValue())));
  }

  private void addTallyEvents() {
    for (Proposal proposal : changed) {
      BallotCount governors =
          known.proposal(proposal.id()).map(Proposal::governors).orElse(BallotCount.NONE);
      BallotCount publics =
          known.proposal(proposal.id()).map(Proposal::publics).orElse(BallotCount.NONE);
      if (!governors.equals(proposal.governors()) || !publics.equals(proposal.publics())) {
        events.add(
            new GovernorEvent.TallyRecorded(
                now.chain(),
                proposal.id(),
                now.state().votesOn(proposal.id()).values().stream()
                    .mapToLong(CastBallot::height)
                    .max()
                    .orElse(now.height()),
                proposal.governors(),
                proposal.publics()));
      }
    }
  }

  private void addStatusEvents() {
    for (ClosedProposal closing : now.state().closedSince(known)) {
      ProposalStatus status = now.state().proposal(closing.proposal()).orElseThrow().status();
      events.add(
          new GovernorEvent.StatusRecorded(
              now.chain(), closing.proposal(), closing.height(), status));
    }
  }

  private Role role(PublicKey voter, long height) {
    return now.committees()
        .at(height)
        .role(voter)
        .orElseThrow(
            () ->
                new UnsafeState(
                    "governance state has a vote from "
                        + voter
                        + ", which was not in the committee at height "
                        + height));
  }
}
