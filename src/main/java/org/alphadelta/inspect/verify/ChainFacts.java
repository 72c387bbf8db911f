package org.alphadelta.inspect.verify;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.BallotCount;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.VoteKey;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.StreamPruned;
import org.alphadelta.journal.Streams;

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
  private record Fact(long height, Object value) {}

  private record RecordedFact(EventId at, Fact fact) {}

  private final Hash chain;
  private final Map<String, RecordedFact> recordedFacts = new TreeMap<>();
  private final Map<Hash, Set<Ballot>> cast = new TreeMap<>();
  private EventId last = new EventId(Streams.GOVERNOR, 1);

  /**
   * The highest block height that the journal's events mention. All governance activity on chain up
   * to this height must be in the journal.
   */
  private long observed;

  /**
   * If the journal stream was pruned, it starts with copies of the old records that were kept. This
   * is the sequence number of the last such copy, or 0 if the stream was never pruned.
   */
  private long repeated;

  /**
   * The ids of the proposals whose votes were deleted from the journal by pruning. Their votes are
   * not compared with the chain.
   */
  private final Set<Hash> pruned = new TreeSet<>();

  ChainFacts(Hash chain) {
    this.chain = chain;
  }

  void see(JournalRecord record, Canonical event) {
    if (event instanceof StreamPruned beginning) {
      repeated = record.sequence() + beginning.kept();
    }
    if (!(event instanceof GovernorEvent governor) || !governor.chain().equals(chain)) {
      return;
    }
    last = record.id();
    switch (governor) {
      case GovernorEvent.ProposalRecorded e -> remember(name(e.proposal()), fact(e.proposal()));
      case GovernorEvent.VoteRecorded e ->
          remember(
              vote(new VoteKey(e.proposal(), e.voter())), new Fact(e.cast().height(), e.cast()));
      case GovernorEvent.ReadinessRecorded e ->
          remember(
              ready(new VoteKey(e.proposal(), e.voter())),
              new Fact(e.readiness().height(), e.readiness()));
      case GovernorEvent.StatusRecorded e -> {
        remember(end(e.proposal()), new Fact(e.height(), e.status()));
        if (record.sequence() <= repeated && e.status() != ProposalStatus.APPROVED) {
          pruned.add(e.proposal());
        }
      }
      case GovernorEvent.TallyRecorded e -> observed = Math.max(observed, e.height());
      case GovernorEvent.VoteCast e ->
          cast.computeIfAbsent(e.proposal(), id -> EnumSet.noneOf(Ballot.class)).add(e.ballot());
      case GovernorEvent.Own e -> {}
    }
  }

  private void remember(String name, Fact fact) {
    recordedFacts.put(name, new RecordedFact(last, fact));
    observed = Math.max(observed, fact.height());
  }

  /** Compares the journal with {@code state}, the chain's state after its newest block. */
  void compare(GovernanceState state, HeldChain alpha, SemanticCheck.Objections objections) {
    if (observed > alpha.height()) {
      alpha.lacks(last, observed, true, objections);
    }
    Map<String, Fact> facts = facts(state);
    facts.forEach((name, fact) -> compare(name, fact, objections));
    recordedFacts.forEach(
        (name, entry) -> {
          if (!facts.containsKey(name) && entry.fact().height() <= alpha.height()) {
            objections.wrong(entry.at(), "the chain does not contain the recorded " + name);
          }
        });
  }

  /**
   * Checks that every vote of this validator in the chain state has a matching {@code VoteCast}
   * event in the journal. The node always writes that event before it sends a vote.
   *
   * @param raised the height of a raised watermark; a restored journal may lack votes up to there
   */
  void compareOwn(
      GovernanceState state, Set<PublicKey> own, long raised, SemanticCheck.Objections objections) {
    state
        .votes()
        .forEach(
            (key, counted) -> {
              if (own.contains(key.voter())
                  && counted.height() > raised
                  && counted.height() <= observed
                  && !cast.getOrDefault(key.proposal(), Set.of()).contains(counted.ballot())) {
                objections.wrong(
                    last,
                    "the chain holds this validator's vote "
                        + counted.ballot()
                        + " on "
                        + key.proposal()
                        + ", but the journal has no record of casting it");
              }
            });
  }

  private void compare(String name, Fact fact, SemanticCheck.Objections objections) {
    RecordedFact entry = recordedFacts.get(name);
    boolean recorded = fact.height() <= observed;
    if (entry == null && recorded) {
      objections.wrong(last, "the journal lacks the " + name + " at height " + fact.height());
    } else if (entry == null) {
      // The node records a block after it has stored it, and may have stopped in between.
      objections.unchecked(
          last, "the journal ends before recording the " + name + " at height " + fact.height());
    } else if (recorded && !entry.fact().equals(fact)) {
      objections.wrong(entry.at(), "the " + name + " differs between the journal and the chain");
    }
  }

  private Map<String, Fact> facts(GovernanceState state) {
    Map<String, Fact> facts = new TreeMap<>();
    state.proposals().values().forEach(proposal -> facts.put(name(proposal), fact(proposal)));
    state.votes().entrySet().stream()
        .filter(vote -> !pruned.contains(vote.getKey().proposal()))
        .forEach(
            vote ->
                facts.put(
                    vote(vote.getKey()),
                    new Fact(vote.getValue().height(), vote.getValue().recorded())));
    state.readiness().entrySet().stream()
        .filter(ready -> !pruned.contains(ready.getKey().proposal()))
        .forEach(
            ready ->
                facts.put(
                    ready(ready.getKey()), new Fact(ready.getValue().height(), ready.getValue())));
    state
        .closures()
        .forEach(
            (id, closure) ->
                facts.put(
                    end(id),
                    new Fact(closure.height(), state.proposal(id).orElseThrow().status())));
    return facts;
  }

  /**
   * Returns the proposal as it was when submitted, with its status and vote counts reset. Votes and
   * status changes are compared separately.
   */
  private static Fact fact(Proposal proposal) {
    return new Fact(
        proposal.createdAtHeight(),
        proposal.withStatus(ProposalStatus.OPEN).withCounts(BallotCount.NONE, BallotCount.NONE));
  }

  private static String name(Proposal proposal) {
    return "proposal " + proposal.id();
  }

  private static String vote(VoteKey key) {
    return "vote of " + key.voter() + " on " + key.proposal();
  }

  private static String ready(VoteKey key) {
    return "readiness of " + key.voter() + " for " + key.proposal();
  }

  private static String end(Hash proposal) {
    return "decision on " + proposal;
  }
}
