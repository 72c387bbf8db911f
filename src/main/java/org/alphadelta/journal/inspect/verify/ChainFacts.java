package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.governance.VoteKey;
import org.alphadelta.protocol.governance.governor.GovernorEvent;

/**
 * Compares the governance events in a journal with the governance state of one Alpha chain. Both
 * must agree on every proposal and its outcome, and on each validator's last vote and readiness
 * report.
 */
final class ChainFacts {
  /**
   * A proposal, vote, readiness report or proposal outcome, and the height at which the chain
   * recorded it.
   */
  private record Fact(String name, long height, Object value) {
    /**
     * Votes and the outcome are facts of their own, so this is the proposal as it was submitted.
     */
    static Fact of(Proposal proposal) {
      return new Fact(
          "proposal " + proposal.id(),
          proposal.createdAtHeight(),
          proposal.withStatus(ProposalStatus.OPEN).withCounts(BallotCount.NONE, BallotCount.NONE));
    }

    static Fact of(VoteKey key, CastBallot cast) {
      return new Fact(
          "vote of " + key.voter() + " on " + key.proposal(),
          cast.height(),
          cast.withoutChangeCount());
    }

    static Fact of(VoteKey key, Readiness ready) {
      return new Fact(
          "readiness of " + key.voter() + " for " + key.proposal(), ready.height(), ready);
    }

    static Fact of(Hash proposal, long height, ProposalStatus status) {
      return new Fact("decision on " + proposal, height, status);
    }
  }

  private final RecordedGovernance governance;
  private final Hash chain;
  private final EventId last;
  private final Map<String, RecordedEvent<Fact>> recordedFacts = new TreeMap<>();

  /**
   * The highest block height that the journal's events mention. All governance activity on chain up
   * to this height must be in the journal.
   */
  private long observed;

  /** {@code governance} must have kept all votes of the whole journal. */
  ChainFacts(RecordedGovernance governance, Hash chain) {
    this.governance = governance;
    this.chain = chain;
    this.last = governance.lastEventByChain().getOrDefault(chain, new EventId(Streams.GOVERNOR, 1));
    for (ProposalFacts facts : governance.all()) {
      facts.recorded.ifPresent(this::addRecordedFact);
      facts.votes.values().forEach(this::addRecordedFact);
      facts.ready.values().forEach(this::addRecordedFact);
      facts.status.ifPresent(this::addRecordedFact);
      facts
          .tally
          .filter(tally -> tally.chain().equals(chain))
          .ifPresent(tally -> observed = Math.max(observed, tally.height()));
    }
  }

  private void addRecordedFact(RecordedEvent<? extends GovernorEvent> journaled) {
    if (journaled.event().chain().equals(chain)) {
      Fact fact =
          switch (journaled.event()) {
            case GovernorEvent.ProposalRecorded e -> Fact.of(e.proposal());
            case GovernorEvent.VoteRecorded e ->
                Fact.of(new VoteKey(e.proposal(), e.voter()), e.cast());
            case GovernorEvent.ReadinessRecorded e ->
                Fact.of(new VoteKey(e.proposal(), e.voter()), e.readiness());
            case GovernorEvent.StatusRecorded e -> Fact.of(e.proposal(), e.height(), e.status());
            case GovernorEvent.TallyRecorded e ->
                throw new IllegalArgumentException("not a fact of the chain: " + journaled);
            case GovernorEvent.Own e ->
                throw new IllegalArgumentException("not a fact of the chain: " + journaled);
          };
      recordedFacts.put(fact.name(), new RecordedEvent<>(journaled.at(), fact));
      observed = Math.max(observed, fact.height());
    }
  }

  /** Compares the journal with {@code state}, the chain's state after its newest block. */
  void compare(GovernanceState state, HeldChain alpha, Findings findings) {
    if (observed > alpha.height()) {
      alpha.reportMissingBlock(last, observed, true, findings);
    }
    Map<String, RecordedEvent<Fact>> unmatched = new TreeMap<>(recordedFacts);
    for (Fact fact : extractFacts(state)) {
      compare(fact, findings);
      unmatched.remove(fact.name());
    }
    unmatched.values().stream()
        .filter(journaled -> journaled.event().height() <= alpha.height())
        .forEach(
            journaled ->
                findings.addWrong(
                    journaled.at(),
                    "the chain does not contain the recorded " + journaled.event().name()));
  }

  /**
   * Checks that every vote of this validator in the chain state has a matching {@code VoteCast}
   * event in the journal. The node always writes that event before it sends a vote.
   *
   * @param raised the height of a raised watermark; a restored journal may lack votes up to there
   */
  void checkOwnVotesAreJournaled(
      GovernanceState state, Set<PublicKey> own, long raised, BiConsumer<EventId, String> report) {
    state
        .votes()
        .forEach(
            (key, counted) -> {
              if (own.contains(key.voter())
                  && counted.height() > raised
                  && counted.height() <= observed
                  && !governance.factsOf(key.proposal()).ownBallots.contains(counted.ballot())) {
                report.accept(
                    last,
                    "the chain holds this validator's vote "
                        + counted.ballot()
                        + " on "
                        + key.proposal()
                        + ", but the journal has no record of casting it");
              }
            });
  }

  private void compare(Fact fact, Findings findings) {
    String name = fact.name();
    RecordedEvent<Fact> entry = recordedFacts.get(name);
    boolean recorded = fact.height() <= observed;
    if (entry == null && recorded) {
      findings.addWrong(last, "the journal lacks the " + name + " at height " + fact.height());
    } else if (entry == null) {
      // The node records a block after it has stored it, and may have stopped in between.
      findings.addUnchecked(
          last, "the journal ends before recording the " + name + " at height " + fact.height());
    } else if (recorded && !entry.event().equals(fact)) {
      findings.addWrong(entry.at(), "the " + name + " differs between the journal and the chain");
    }
  }

  private static List<Fact> extractFacts(GovernanceState state) {
    List<Fact> facts = new ArrayList<>();
    state.proposals().values().forEach(proposal -> facts.add(Fact.of(proposal)));
    state.votes().forEach((key, cast) -> facts.add(Fact.of(key, cast)));
    state.readiness().forEach((key, ready) -> facts.add(Fact.of(key, ready)));
    state
        .closures()
        .forEach(
            (id, end) ->
                facts.add(Fact.of(id, end.height(), state.proposal(id).orElseThrow().status())));
    return facts;
  }
}
