package org.alphadelta.journal.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.wire.Samples;

/** The events of a complete upgrade as one node journals them, and variations of them. */
public final class Histories {
  public static final EventCodecs CODECS = NodeEvents.codecs();
  public static final Hash CHAIN = hash("alpha genesis");
  public static final GenesisPairId PAIR =
      new GenesisPairId(NetworkId.TESTNET, 0, CHAIN, hash("delta genesis"));
  public static final GenesisPairId OTHER_PAIR =
      new GenesisPairId(NetworkId.TESTNET, 0, hash("other genesis"), hash("delta genesis"));

  /** Three governors and a public validator leave; the fourth governor stays. */
  public static final Committee REMAINING = Actors.committee(List.of(4), List.of());

  static final ProposalTerms TERMS = terms(new Samples(8).of(ProposalTerms.class));
  public static final Hash PROPOSAL = hash("proposal");
  public static final Hash REJECTED = hash("rejected");
  public static final BallotCount GOVERNORS = new BallotCount(3, 1, 0);
  public static final BallotCount PUBLICS = new BallotCount(1, 0, 0);

  public static final AdminEvent.AdminRequested PAYMENT =
      new AdminEvent.AdminRequested("payroll", "", "transfer", "amount 5", Optional.empty());

  private Histories() {}

  private static ProposalTerms terms(ProposalTerms any) {
    return new ProposalTerms(
        any.sourceNetwork(),
        any.targetNetwork(),
        any.targetGeneration(),
        50,
        any.alphaExpectedHash(),
        any.alphaParams(),
        any.deltaExpectedHash(),
        any.alphaParams(), // so that one event pins both
        any.deltaMinAlphaBlocks(),
        1,
        1,
        false,
        any.alphaHeader(),
        any.deltaHeader(),
        Actors.committee(List.of(1, 2, 3), List.of(5)),
        Optional.empty());
  }

  /** The whole journal of a node that took part in the upgrade. */
  public static List<JournalRecord> records() {
    List<JournalRecord> all = new ArrayList<>();
    all.addAll(stream("genesis", genesis()));
    all.addAll(stream("governor", governor()));
    all.addAll(stream("ratifier", ratifier()));
    all.addAll(stream("evidence-alpha", evidence()));
    return List.copyOf(all);
  }

  /** Like {@link #records}, preceded by a rejected proposal. */
  public static List<JournalRecord> withARejection() {
    List<GovernorEvent> events = new ArrayList<>(rejected());
    events.addAll(governor());
    List<JournalRecord> all = new ArrayList<>(stream("governor", events));
    records().stream().filter(r -> !r.stream().equals("governor")).forEach(all::add);
    return all;
  }

  public static List<GenesisEvent> genesis() {
    return List.of(
        new GenesisEvent.GenesisAccepted(
            PAIR, 4, List.of(attestation(1), attestation(2), attestation(3))),
        new GenesisEvent.GenesisAttested(PAIR, attestation(4)),
        new GenesisEvent.CacheQuarantined(PAIR, "one changed bit"),
        new GenesisEvent.AttestedTwice(
            new DoubleAttestation(attestation(1), attestation(1, OTHER_PAIR))));
  }

  public static List<GovernorEvent> governor() {
    List<GovernorEvent> events = new ArrayList<>();
    events.add(proposed(PROPOSAL, 1, 10, 35));
    events.add(vote(1, Role.GOVERNOR, Ballot.YES, 11));
    events.add(vote(2, Role.GOVERNOR, Ballot.NO, 11));
    events.add(tally(11, new BallotCount(1, 1, 0), BallotCount.NONE));
    events.add(vote(2, Role.GOVERNOR, Ballot.YES, 12));
    events.add(vote(3, Role.GOVERNOR, Ballot.YES, 12));
    events.add(vote(4, Role.GOVERNOR, Ballot.NO, 12));
    events.add(vote(5, Role.PUBLIC, Ballot.YES, 12));
    events.add(
        new GovernorEvent.ReadinessRecorded(
            CHAIN,
            PROPOSAL,
            Actors.v(1),
            new Readiness(TERMS.alphaExpectedHash(), TERMS.deltaExpectedHash(), 13)));
    events.add(tally(13, GOVERNORS, PUBLICS));
    events.add(new GovernorEvent.ParametersPinned(CHAIN, TERMS.alphaParams(), 700));
    events.add(
        new GovernorEvent.GenesisRebuilt(
            CHAIN, PROPOSAL, TERMS.alphaExpectedHash(), TERMS.deltaExpectedHash(), true));
    events.add(new GovernorEvent.VoteCast(CHAIN, PROPOSAL, Ballot.YES, Optional.empty()));
    events.add(new GovernorEvent.StatusRecorded(CHAIN, PROPOSAL, 50, ProposalStatus.APPROVED));
    return events;
  }

  /** A proposal, three votes, two tallies, and its end. */
  public static List<GovernorEvent> rejected() {
    BallotCount none = BallotCount.NONE;
    return List.of(
        proposed(REJECTED, 2, 2, 9),
        no(1),
        new GovernorEvent.TallyRecorded(CHAIN, REJECTED, 3, new BallotCount(0, 1, 0), none),
        no(2),
        no(3),
        new GovernorEvent.TallyRecorded(CHAIN, REJECTED, 4, new BallotCount(0, 3, 0), none),
        new GovernorEvent.StatusRecorded(CHAIN, REJECTED, 10, ProposalStatus.REJECTED));
  }

  private static GovernorEvent no(int voter) {
    return new GovernorEvent.VoteRecorded(
        CHAIN,
        REJECTED,
        Actors.v(voter),
        Role.GOVERNOR,
        new CastBallot(Ballot.NO, 3, hash("no " + voter)));
  }

  /** Returns a journal whose validator cast a Yes after these ballots of its own were counted. */
  public static List<JournalRecord> withLostYes(List<Ballot> counted) {
    List<GovernorEvent> events = new ArrayList<>(governor());
    events.removeIf(
        event ->
            event instanceof GovernorEvent.VoteCast
                || (event instanceof GovernorEvent.VoteRecorded vote
                    && vote.voter().equals(Actors.v(4))));
    counted.forEach(ballot -> events.add(1, vote(4, Role.GOVERNOR, ballot, 11)));
    events.add(
        events.size() - 1,
        new GovernorEvent.VoteCast(CHAIN, PROPOSAL, Ballot.YES, Optional.of(Actors.v(4))));
    List<JournalRecord> all = new ArrayList<>(stream("governor", events));
    linked("ratifier", ratifier(), 2_000).forEach(linked -> all.add(linked.record()));
    return all;
  }

  public static List<RatifierEvent> ratifier() {
    return List.of(approved(PROPOSAL, 50, GOVERNORS, REMAINING));
  }

  /** Returns the ratifier's records for this many rejected proposals. */
  public static List<JournalRecord> decisions(int count) {
    List<RatifierEvent> events = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      events.add(closed(hash("proposal " + number), number, ProposalStatus.REJECTED));
    }
    return stream("ratifier", events);
  }

  public static List<Offence> evidence() {
    return List.of(offence(signed("one"), signed("other")));
  }

  public static Offence offence(SignedVote one, SignedVote other) {
    return new Offence(PAIR.chain(ChainKind.ALPHA), new Evidence.DoubleVote(one, other));
  }

  public static GovernorEvent.VoteRecorded vote(int voter, Role role, Ballot ballot, long height) {
    return new GovernorEvent.VoteRecorded(
        CHAIN,
        PROPOSAL,
        Actors.v(voter),
        role,
        new CastBallot(ballot, height, hash("transaction " + voter + height)));
  }

  public static GovernorEvent.TallyRecorded tally(
      long height, BallotCount governors, BallotCount publics) {
    return new GovernorEvent.TallyRecorded(CHAIN, PROPOSAL, height, governors, publics);
  }

  public static SignedVote signed(String value) {
    Vote vote = new Vote(VoteType.PRECOMMIT, 7, 0, Optional.of(hash(value)), Actors.v(2));
    ChainId chain = PAIR.chain(ChainKind.ALPHA);
    return new SignedVote(vote, Actors.pair(2).sign(vote.signingBytes(chain)));
  }

  public static SignedAttestation attestation(int governor) {
    return attestation(governor, PAIR);
  }

  public static SignedAttestation attestation(int governor, GenesisPairId pair) {

    Attestation attestation = new Attestation(pair, Actors.v(governor));
    return new SignedAttestation(
        attestation, Actors.pair(governor).sign(attestation.signingBytes()));
  }

  /** Returns these events as a correctly linked stream. */
  public static <E extends Canonical> List<HashLinked<E>> linked(
      String stream, List<? extends E> events) {
    return linked(stream, events, 1_000);
  }

  /** Returns these events as a linked stream, one millisecond apart from the given time. */
  public static <E extends Canonical> List<HashLinked<E>> linked(
      String stream, List<? extends E> events, long firstMillis) {
    HashChain chain = HashChain.start(stream);
    List<HashLinked<E>> linked = new ArrayList<>();
    long time = firstMillis;
    for (E event : events) {
      HashLinked<E> next = chain.buildNextRecord(event, CODECS, time++);
      chain = chain.withRecord(next);
      linked.add(next);
    }
    return linked;
  }

  /** Returns an audit of equal requests, all later than the events of the other streams. */
  public static List<JournalRecord> audit(int count) {
    return linked("audit", Collections.nCopies(count, PAYMENT), 100_000).stream()
        .map(HashLinked::record)
        .toList();
  }

  public static Hash hash(String text) {
    return Sha256.plain(Bytes.utf8(text));
  }

  /** Returns these events as the records of a correctly linked stream. */
  public static List<JournalRecord> stream(String name, List<? extends Canonical> events) {
    return linked(name, events).stream().map(HashLinked::record).toList();
  }

  private static GovernorEvent proposed(Hash id, int proposer, long height, long votingEnds) {
    BallotCount none = BallotCount.NONE;
    return new GovernorEvent.ProposalRecorded(
        CHAIN,
        new Proposal(
            id, TERMS, Actors.v(proposer), 0, height, votingEnds, none, none, ProposalStatus.OPEN));
  }

  public static RatifierEvent approved(
      Hash id, long height, BallotCount governors, Committee remaining) {
    return new RatifierEvent.ProposalApproved(
        CHAIN,
        id,
        height,
        hash("block " + height),
        governors,
        PUBLICS,
        remaining,
        Optional.empty());
  }

  public static RatifierEvent closed(Hash id, long height, ProposalStatus status) {
    return new RatifierEvent.ProposalClosed(
        CHAIN, id, height, hash("block " + height), GOVERNORS, PUBLICS, status, Optional.empty());
  }

  /** Returns a stream with one more record, whose event type no build knows. */
  public static List<JournalRecord> withUnknown(List<JournalRecord> stream, String manifest) {
    JournalRecord last = stream.getLast();
    List<JournalRecord> longer = new ArrayList<>(stream);
    longer.add(
        new JournalRecord(
                last.stream(),
                last.sequence() + 1,
                last.link(),
                manifest,
                Bytes.utf8("new"),
                last.timeMillis() + 1,
                last.link(),
                Optional.empty(),
                Optional.empty())
            .withComputedLink());
    return longer;
  }
}
