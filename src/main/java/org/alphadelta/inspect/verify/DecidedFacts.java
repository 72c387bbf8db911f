package org.alphadelta.inspect.verify;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.Offence;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.StreamPruned;

/**
 * Extracts the network's decisions from a journal, so that two nodes can be compared. These are the
 * accepted genesis pairs, proposals, votes, readiness, outcomes, upgrade steps and offences. Local
 * decisions, and the time and order in which a node learned of a fact, are ignored.
 */
public final class DecidedFacts {
  private static final int MAX_DETAILED = 200;

  private final EventCodecs codecs;
  private final Map<String, Fact> facts = new LinkedHashMap<>();

  /**
   * The proposals whose votes are compared one by one, instead of through a single hash over all
   * votes.
   */
  private final Set<Hash> detailed;

  /** For each proposal that ended without approval, one hash over all its votes. */
  private final Map<Hash, Hash> summed = new LinkedHashMap<>();

  /** For each open proposal, the keys of its vote and readiness facts. */
  private final Map<Hash, SortedSet<String>> open = new HashMap<>();

  /**
   * One decision of the network.
   *
   * @param content a digest that is equal if two journals agree
   * @param event the latest event that states the fact
   * @param height the height of a vote, or 0 for other facts
   * @param isFinal false for a vote that the voter may have changed after this journal ends
   */
  public record Fact(Hash content, EventId event, String sentence, long height, boolean isFinal) {
    /** Returns whether {@code other} can be a later vote that replaced this one. */
    public boolean isReplacedBy(Fact other) {
      return !isFinal && height < other.height;
    }

    public boolean contradicts(Fact other) {
      return !content.equals(other.content) && !isReplacedBy(other) && !other.isReplacedBy(this);
    }

    private Fact settled() {
      return new Fact(content, event, sentence, height, true);
    }
  }

  /** The facts of two journals, keyed by subject and in journal order. */
  public record Both(Map<String, Fact> first, Map<String, Fact> second) {}

  private DecidedFacts(EventCodecs codecs, Set<Hash> detailed) {
    this.codecs = codecs;
    this.detailed = detailed;
  }

  /**
   * Reads both journals. If the votes on a proposal differ, it reads them again to compare those
   * votes individually.
   */
  public static Both of(RecordSource one, RecordSource other, EventCodecs codecs) {
    DecidedFacts first = read(one, codecs, Set.of());
    DecidedFacts second = read(other, codecs, Set.of());
    Set<Hash> unequal =
        Stream.concat(first.unequal(second), second.unequal(first))
            .limit(MAX_DETAILED)
            .collect(Collectors.toSet());
    if (!unequal.isEmpty()) {
      first = read(one, codecs, unequal);
      second = read(other, codecs, unequal);
    }
    return new Both(first.facts, second.facts);
  }

  private static DecidedFacts read(RecordSource source, EventCodecs codecs, Set<Hash> detailed) {
    DecidedFacts decided = new DecidedFacts(codecs, detailed);
    Timeline.records(source, decided::take);
    return decided;
  }

  /**
   * Returns the closed proposals that have different votes, or are still open, in the other
   * journal.
   */
  private Stream<Hash> unequal(DecidedFacts other) {
    return summed.entrySet().stream()
        .filter(
            votes ->
                other.open.containsKey(votes.getKey())
                    || !other
                        .summed
                        .getOrDefault(votes.getKey(), votes.getValue())
                        .equals(votes.getValue()))
        .map(Map.Entry::getKey);
  }

  private void take(JournalRecord record) {
    Object event = codecs.read(record) instanceof EventReading.Known known ? known.event() : record;
    if (event instanceof GovernorEvent e) {
      governor(record, e);
    } else if (event instanceof RatifierEvent e) {
      decision(record, e);
    } else if (event instanceof GenesisEvent e) {
      genesis(record, e);
    } else if (event instanceof PairStarted e) {
      accepted(record, e.target()); // comparable with a node that joined the target chain directly
    } else if (event instanceof Offence) {
      add(record, codecs.sentence(record), "");
    } else if (!(event instanceof NodeEvent || event instanceof StreamPruned)) {
      other(record);
    }
  }

  private void decision(JournalRecord record, RatifierEvent e) {
    String outcome =
        switch (e) {
          case RatifierEvent.ProposalApproved approved -> approved.stayers().hash().hex();
          case RatifierEvent.ProposalClosed closed -> closed.status().toString();
        };
    add(
        record,
        "decision on proposal " + e.proposal(),
        e.chain() + " " + e.height() + " " + e.block() + e.governors() + e.publics() + outcome);
  }

  private void genesis(JournalRecord record, GenesisEvent event) {
    switch (event) {
      case GenesisEvent.GenesisAccepted e -> accepted(record, e.pair());
      case GenesisEvent.GenesisImported e -> accepted(record, e.pair());
      case GenesisEvent.AttestedTwice e -> add(record, codecs.sentence(record), "");
      case GenesisEvent.GenesisAttested own -> {}
      case GenesisEvent.CacheQuarantined own -> {}
    }
  }

  private void governor(JournalRecord record, GovernorEvent event) {
    switch (event) {
      case GovernorEvent.ProposalRecorded e ->
          add(record, "proposal " + e.proposal().id(), e.canonical().hex());
      case GovernorEvent.VoteRecorded e ->
          vote(
              e.proposal(),
              record,
              "vote of " + codecs.name(e.chain(), e.voter()) + " on proposal " + e.proposal(),
              e);
      case GovernorEvent.ReadinessRecorded e ->
          vote(
              e.proposal(),
              record,
              "readiness of " + codecs.name(e.chain(), e.voter()) + " for proposal " + e.proposal(),
              e);
      case GovernorEvent.StatusRecorded e -> {
        add(record, "status of proposal " + e.proposal(), e.canonical().hex());
        ended(record, e);
      }
      case GovernorEvent.TallyRecorded e -> {} // derived from the votes
      case GovernorEvent.Own e -> {}
    }
  }

  private void vote(Hash proposal, JournalRecord record, String about, GovernorEvent event) {
    open.computeIfAbsent(proposal, id -> new TreeSet<>()).add(about);
    Hash content = Sha256.plain(event.canonical());
    String sentence = codecs.sentence(record);
    facts.put(
        about,
        event instanceof GovernorEvent.VoteRecorded vote
            ? new Fact(
                content,
                record.id(),
                sentence,
                vote.cast().height(),
                vote.cast().ballot() == Ballot.YES)
            : new Fact(content, record.id(), sentence, 0, true));
  }

  /**
   * Merges the votes on a proposal that ended without approval into one fact, because a journal may
   * have more such votes than fit in memory.
   */
  private void ended(JournalRecord record, GovernorEvent.StatusRecorded end) {
    SortedSet<String> votes = open.remove(end.proposal());
    if (votes == null) {
      return;
    }
    if (end.status() == ProposalStatus.APPROVED || detailed.contains(end.proposal())) {
      votes.forEach(about -> facts.computeIfPresent(about, (same, vote) -> vote.settled()));
      return;
    }
    Hash all =
        Sha256.plain(
            votes.stream()
                .map(about -> Objects.requireNonNull(facts.remove(about)).content().bytes())
                .iterator());
    summed.put(end.proposal(), all);
    String sentence = "All votes on the closed proposal " + end.proposal().brief() + ".";
    facts.put("votes on proposal " + end.proposal(), new Fact(all, record.id(), sentence, 0, true));
  }

  private void accepted(JournalRecord record, GenesisPairId pair) {
    add(
        record,
        "genesis of " + pair.network() + " generation " + pair.generation(),
        pair.alpha() + " " + pair.delta());
  }

  /**
   * Adds any other event. For an upgrade step only its kind is compared, because heights and
   * signers differ between nodes. Unknown events are compared by their bytes.
   */
  private void other(JournalRecord record) {
    String about =
        codecs
            .subject(record)
            .filter(subject -> subject.subject() == Correlation.Subject.UPGRADE)
            .map(Correlation::toString)
            .orElseGet(() -> Sha256.plain(record.payload()).hex());
    add(record, EventCodecs.kind(record.manifest()) + " of " + about, "");
  }

  private void add(JournalRecord record, String about, String content) {
    Hash digest = Sha256.plain(Bytes.utf8(content));
    facts.put(about, new Fact(digest, record.id(), codecs.sentence(record), 0, true));
  }
}
