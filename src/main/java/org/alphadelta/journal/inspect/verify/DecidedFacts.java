package org.alphadelta.journal.inspect.verify;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.inspect.read.OwnVotes;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Extracts from a journal the facts on which all nodes of a network must agree, so that two nodes'
 * journals can be compared. The facts are the accepted genesis hashes, proposals, votes, readiness
 * reports, proposal outcomes, upgrade steps and evidence of misbehavior. The time and order in
 * which a node learned of each fact are ignored. Its own votes are listed apart, because they may
 * differ.
 */
public final class DecidedFacts {

  private final EventCodecs codecs;
  private final Map<String, Fact> facts = new LinkedHashMap<>();

  /** The keys in {@link #facts} of the votes on each open proposal. */
  private final Multimap<Hash, String> open = HashMultimap.create();

  private final OwnVotes ownVotes = new OwnVotes();

  /**
   * How the journal's own validator has voted on one proposal.
   *
   * @param counted the ballot that the chain has counted
   * @param text what the validator did, such as "voted yes"
   */
  public record OwnVote(Optional<Ballot> counted, String text, EventId event) {}

  /** A proposal on which the two journals' validators did not vote alike. */
  public record Disagreement(Hash proposal, Optional<OwnVote> first, Optional<OwnVote> second) {}

  /**
   * One fact on which the journals of all nodes must agree, such as a proposal, a vote or a
   * proposal's outcome.
   *
   * @param content a digest that is equal if two journals agree
   * @param event the latest journal event that states the fact
   * @param height the height of a vote, or 0 for other facts
   * @param isFinal false for a vote that the voter could still change when the journal ended
   */
  public record Fact(Hash content, EventId event, String sentence, long height, boolean isFinal) {
    /**
     * Returns whether {@code other}, from the other journal, may be a later change of this vote.
     * That is so if the voter could still change this vote and {@code other} was cast at a later
     * height. The two journals may then differ without contradicting each other.
     */
    public boolean mayBeSupersededBy(Fact other) {
      return !isFinal && height < other.height;
    }

    public boolean contradicts(Fact other) {
      return !content.equals(other.content)
          && !mayBeSupersededBy(other)
          && !other.mayBeSupersededBy(this);
    }

    private Fact asFinal() {
      return new Fact(content, event, sentence, height, true);
    }
  }

  /**
   * The facts extracted from two journals that are being compared. Each map is in journal order,
   * and its keys say what a fact is about, such as one validator's vote on one proposal.
   */
  public record Both(Map<String, Fact> first, Map<String, Fact> second, List<Disagreement> votes) {}

  private DecidedFacts(RecordSource source, EventCodecs codecs) {
    this.codecs = codecs;
    Timeline.recordsWithoutAudit(source).forEachOrdered(this::onRecord);
  }

  public static Both extractFromBoth(RecordSource one, RecordSource other, EventCodecs codecs) {
    DecidedFacts first = new DecidedFacts(one, codecs);
    DecidedFacts second = new DecidedFacts(other, codecs);
    return new Both(first.facts, second.facts, first.findDifferingOwnVotes(second));
  }

  private List<Disagreement> findDifferingOwnVotes(DecidedFacts other) {
    return Stream.concat(ownVotes.proposals().stream(), other.ownVotes.proposals().stream())
        .distinct()
        .map(id -> new Disagreement(id, ownVote(id), other.ownVote(id)))
        .filter(both -> !both.first().map(OwnVote::text).equals(both.second().map(OwnVote::text)))
        .toList();
  }

  private Optional<OwnVote> ownVote(Hash proposal) {
    Optional<OwnVotes.Vote> counted = ownVotes.findCounted(proposal);
    return ownVotes
        .findUncounted(proposal)
        .or(() -> counted)
        .map(
            last ->
                new OwnVote(
                    counted.map(OwnVotes.Vote::ballot),
                    ownVotes.describe(proposal).orElseThrow(),
                    last.event()));
  }

  private void onRecord(JournalRecord record) {
    Object event =
        codecs.decode(record) instanceof EventReading.Known known ? known.event() : record;
    ownVotes.onEvent(record, event);
    switch (event) {
      case GovernorEvent e -> onGovernorEvent(record, e);
      case RatifierEvent e -> addDecision(record, e);
      case GenesisEvent e -> onGenesisEvent(record, e);
      // Comparable with a node that joined the target chain directly.
      case PairStarted e -> addAcceptedGenesis(record, e.target());
      case Offence e -> addFact(record, codecs.describe(record), "");
      case NodeEvent own -> {}
      case ChangeEvent e -> addGenericFact(record, e.canonical()); // without its block's time
      default -> addGenericFact(record, record.payload());
    }
  }

  private void addDecision(JournalRecord record, RatifierEvent e) {
    String outcome =
        switch (e) {
          case RatifierEvent.ProposalApproved approved -> approved.stayers().hash().hex();
          case RatifierEvent.ProposalClosed closed -> closed.status().toString();
        };
    addFact(
        record,
        "decision on proposal " + e.proposal(),
        e.chain() + " " + e.height() + " " + e.block() + e.governors() + e.publics() + outcome);
  }

  private void onGenesisEvent(JournalRecord record, GenesisEvent event) {
    switch (event) {
      case GenesisEvent.GenesisAccepted e -> addAcceptedGenesis(record, e.pair());
      case GenesisEvent.GenesisImported e -> addAcceptedGenesis(record, e.pair());
      case GenesisEvent.AttestedTwice e -> addFact(record, codecs.describe(record), "");
      case GenesisEvent.GenesisAttested own -> {}
      case GenesisEvent.CacheQuarantined own -> {}
    }
  }

  private void onGovernorEvent(JournalRecord record, GovernorEvent event) {
    switch (event) {
      case GovernorEvent.ProposalRecorded e ->
          addFact(record, "proposal " + e.proposal().id(), e.canonical().hex());
      case GovernorEvent.VoteRecorded e -> addVote(record, e);
      case GovernorEvent.ReadinessRecorded e ->
          addFact(
              record,
              "readiness of "
                  + codecs.validatorName(e.chain(), e.voter())
                  + " for proposal "
                  + e.proposal(),
              e.canonical().hex());
      case GovernorEvent.StatusRecorded e -> {
        addFact(record, "status of proposal " + e.proposal(), e.canonical().hex());
        open.removeAll(e.proposal())
            .forEach(about -> facts.computeIfPresent(about, (same, vote) -> vote.asFinal()));
      }
      case GovernorEvent.TallyRecorded e -> {} // derived from the votes
      case GovernorEvent.Own e -> {}
    }
  }

  private void addVote(JournalRecord record, GovernorEvent.VoteRecorded vote) {
    String about =
        "vote of "
            + codecs.validatorName(vote.chain(), vote.voter())
            + " on proposal "
            + vote.proposal();
    open.put(vote.proposal(), about);
    Hash content = Sha256.plain(vote.canonical());
    boolean isFinal = vote.cast().ballot() == Ballot.YES;
    facts.put(
        about,
        new Fact(content, record.id(), codecs.describe(record), vote.cast().height(), isFinal));
  }

  private void addAcceptedGenesis(JournalRecord record, GenesisPairId pair) {
    addFact(
        record,
        "genesis of " + pair.network() + " generation " + pair.generation(),
        pair.alpha() + " " + pair.delta());
  }

  /**
   * Adds a journal event that has no special handling to the data on which two journals are
   * compared. For a step of an upgrade, only the kind of step and its upgrade are kept, because the
   * details differ between nodes. Any other event is identified by the hash of its bytes.
   */
  private void addGenericFact(JournalRecord record, Bytes event) {
    String about =
        record
            .correlation()
            .filter(subject -> subject.subject() == Correlation.Subject.UPGRADE)
            .map(Correlation::toString)
            .orElseGet(() -> Sha256.plain(event).hex());
    addFact(record, EventCodecs.kindOf(record.manifest()) + " of " + about, "");
  }

  private void addFact(JournalRecord record, String about, String content) {
    Hash digest = Sha256.plain(Bytes.utf8(content));
    facts.put(about, new Fact(digest, record.id(), codecs.describe(record), 0, true));
  }
}
