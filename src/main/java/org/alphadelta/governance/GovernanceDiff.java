package org.alphadelta.governance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.GovernorCommand.Observe;

/**
 * Compares a chain's governance state with this node's journal, and returns events for whatever the
 * journal lacks. The events come in this order: new proposals, votes, readiness reports, vote
 * counts, closed proposals.
 *
 * <p>If the journal already records a proposal as closed, no votes or readiness reports are added
 * for it, because the operator may have pruned them on purpose.
 */
final class GovernanceDiff {
  private final GovernanceState known;
  private final Observe now;
  private final List<GovernorEvent> events = new ArrayList<>();

  private GovernanceDiff(GovernanceState known, Observe now) {
    this.known = known;
    this.now = now;
  }

  static List<GovernorEvent> since(GovernanceState known, Observe now) {
    if (known.equals(now.state())) {
      return List.of();
    }
    GovernanceDiff diff = new GovernanceDiff(known, now);
    diff.proposals();
    diff.votes();
    diff.readiness();
    diff.tallies();
    diff.statuses();
    return diff.events;
  }

  /**
   * Adds an event for each proposal that is on chain but not yet in the journal. The event shows
   * the proposal as open and without votes, because votes and status changes get their own events.
   */
  private void proposals() {
    now.state().proposals().values().stream()
        .filter(p -> known.proposal(p.id()).isEmpty())
        .sorted(Comparator.comparingLong(Proposal::createdAtHeight).thenComparing(Proposal::id))
        .map(p -> p.withStatus(ProposalStatus.OPEN).withCounts(BallotCount.NONE, BallotCount.NONE))
        .forEach(p -> events.add(new GovernorEvent.ProposalRecorded(now.chain(), p)));
  }

  private void votes() {
    now.state().votes().entrySet().stream()
        .filter(e -> known.closure(e.getKey().proposal()).isEmpty())
        .filter(e -> !e.getValue().equals(known.votes().get(e.getKey())))
        .sorted(Comparator.comparingLong(e -> e.getValue().height()))
        .forEach(
            e ->
                events.add(
                    new GovernorEvent.VoteRecorded(
                        now.chain(),
                        e.getKey().proposal(),
                        e.getKey().voter(),
                        role(e.getKey().voter()),
                        e.getValue())));
  }

  private void readiness() {
    now.state().readiness().entrySet().stream()
        .filter(e -> known.closure(e.getKey().proposal()).isEmpty())
        .filter(e -> !e.getValue().equals(known.readiness().get(e.getKey())))
        .sorted(Comparator.comparingLong(e -> e.getValue().height()))
        .forEach(
            e ->
                events.add(
                    new GovernorEvent.ReadinessRecorded(
                        now.chain(), e.getKey().proposal(), e.getKey().voter(), e.getValue())));
  }

  private void tallies() {
    for (Proposal proposal : now.state().proposals().values()) {
      BallotCount governors =
          known.proposal(proposal.id()).map(Proposal::governors).orElse(BallotCount.NONE);
      BallotCount publics =
          known.proposal(proposal.id()).map(Proposal::publics).orElse(BallotCount.NONE);
      if (!governors.equals(proposal.governors()) || !publics.equals(proposal.publics())) {
        events.add(
            new GovernorEvent.TallyRecorded(
                now.chain(),
                proposal.id(),
                now.height(),
                proposal.governors(),
                proposal.publics()));
      }
    }
  }

  private void statuses() {
    now.state().closures().entrySet().stream()
        .filter(e -> known.closure(e.getKey()).isEmpty())
        .sorted(Comparator.comparingLong(e -> e.getValue().height()))
        .forEach(
            e ->
                events.add(
                    new GovernorEvent.StatusRecorded(
                        now.chain(), e.getKey(), e.getValue().height(), status(e.getKey()))));
  }

  private ProposalStatus status(Hash id) {
    return now.state()
        .proposal(id)
        .map(Proposal::status)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "governance state has a closing height for unknown proposal " + id));
  }

  private Role role(PublicKey voter) {
    return now.committee()
        .role(voter)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "governance state has a vote from "
                        + voter
                        + ", which is not in the source committee"));
  }
}
