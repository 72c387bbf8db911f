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
 * What a journal says that the network decided: accepted genesis pairs, proposals, counted votes,
 * attested readiness, decisions, steps of upgrades, offences. When and in which order a node heard
 * of them is no part of it, nor what it alone decided.
 */
public final class DecidedFacts {
  private static final int MOST_DETAILED = 200;

  private final EventCodecs codecs;
  private final Map<String, Fact> facts = new LinkedHashMap<>();

  /** Proposals whose votes stay facts of their own, however they end. */
  private final Set<Hash> detailed;

  /** The fact that stands for all votes on a proposal that ended without approval. */
  private final Map<Hash, Hash> summed = new LinkedHashMap<>();

  /** The votes and readiness on proposals that have not ended, by what they are about. */
  private final Map<Hash, SortedSet<String>> open = new HashMap<>();

  /**
   * One fact.
   *
   * @param content equal where two journals agree
   * @param event the newest event that tells it
   * @param height of a vote; 0 for other facts
   * @param isFinal false for a vote that its voter may have changed after this journal ends
   */
  public record Fact(Hash content, EventId event, String sentence, long height, boolean isFinal) {
    /** Whether both may be true, the other one later. */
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

  /** The facts of two journals by what they are about, in the order in which they were heard. */
  public record Both(Map<String, Fact> first, Map<String, Fact> second) {}

  private DecidedFacts(EventCodecs codecs, Set<Hash> detailed) {
    this.codecs = codecs;
    this.detailed = detailed;
  }

  /** Reads both journals, and once more where votes have to be compared one by one. */
  public static Both of(RecordSource one, RecordSource other, EventCodecs codecs) {
    DecidedFacts first = read(one, codecs, Set.of());
    DecidedFacts second = read(other, codecs, Set.of());
    Set<Hash> unequal =
        Stream.concat(first.unequal(second), second.unequal(first))
            .limit(MOST_DETAILED)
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

  /** Ended proposals of which the other journal has other votes, or has not seen the end. */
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
      accepted(record, e.target()); // what a node that joined later has in common with this one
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
      case GovernorEvent.TallyRecorded e -> {} // follows from the votes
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
   * All votes on a proposal that ended without approval are one fact: a journal may have more of
   * them than fit into memory.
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
    String sentence = "The votes on proposal " + end.proposal().brief() + ", up to its end.";
    facts.put("votes on proposal " + end.proposal(), new Fact(all, record.id(), sentence, 0, true));
  }

  private void accepted(JournalRecord record, GenesisPairId pair) {
    add(
        record,
        "genesis of " + pair.network() + " generation " + pair.generation(),
        pair.alpha() + " " + pair.delta());
  }

  /**
   * That a step of an upgrade was reached is comparable; the heights and signers that a node saw
   * are not. An event that this class does not know is compared by its bytes, so that none is left
   * out.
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
