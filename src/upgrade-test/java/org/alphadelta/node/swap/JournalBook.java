package org.alphadelta.node.swap;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.journal.Streams;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Decision;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Sample journals of one night, in which a proposal was rejected and the next was approved at
 * 03:12. The first validator voted Yes, had a full disk, and was then upgraded. The fourth voted No
 * and was down at that height.
 */
public final class JournalBook {
  static final SwapWorld WORLD = new SwapWorld();

  /** The same sample upgrade, but with mainnet as its target. */
  static final SwapWorld MAINNET = new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5));

  private static final Obstacle FULL =
      Obstacle.of(Obstacle.Kind.DISK_FAILED, "chains", "no space left", "1 GiB");

  private static final EventCodecs CODECS = NodeEvents.codecs();
  private static final BallotCount NONE = BallotCount.NONE;
  private static final BallotCount GOVERNORS = new BallotCount(3, 1, 0);
  private static final BallotCount PUBLICS = new BallotCount(1, 0, 0);

  static final Proposal REJECTED = rejected();

  private final List<JournalRecord> records = new ArrayList<>();
  private final Map<String, HashChain> ends = new TreeMap<>();
  private final Map<Hash, EventId> causes = new TreeMap<>();

  private final SwapWorld world;
  private final Hash chain;
  private final Hash approved;
  private long blockMillis;
  private long shiftMillis;

  private JournalBook(SwapWorld world) {
    this.world = world;
    this.chain = world.sourceId().alpha();
    this.approved = world.proposal.id();
  }

  private static Proposal rejected() {
    ProposalTerms terms = Records.with(WORLD.proposal.terms(), "activationHeight", 30L);
    PublicKey proposer = WORLD.key(2).publicKey();
    return new Proposal(
        terms.id(WORLD.sourceChain(), proposer, 0),
        terms,
        proposer,
        0,
        1,
        20,
        NONE,
        NONE,
        ProposalStatus.OPEN);
  }

  /** Returns the journal of the first validator, which was upgraded. */
  static List<JournalRecord> upgraded() {
    JournalBook book = new JournalBook(WORLD);
    book.begin(1);
    book.rejection();
    book.yes();
    book.resolved();
    book.approval("03:12:00");
    book.swap();
    book.at("03:20:00", new NodeEvent.NodeStopped(0, "told to stop"));
    return book.records;
  }

  /** Returns the journal of a validator whose disk stayed full, so that its upgrade is blocked. */
  static List<JournalRecord> blocked() {
    JournalBook book = new JournalBook(WORLD);
    book.begin(1);
    book.yes();
    book.approval("03:12:00");
    return book.records;
  }

  /** Like {@link #blocked}, but the old Delta closes meanwhile. */
  public static List<JournalRecord> blockedWhileTheSourceCloses() {
    JournalBook book = new JournalBook(WORLD);
    book.begin(1);
    book.yes();
    book.resolved();
    book.approval("03:12:00");
    book.activated();
    book.at(
        "03:12:06",
        new ChainSwapEvent.Blocked(
            book.approved, WORLD.sourceId(), WORLD.targetId(), SwapWorld.HEIGHT, FULL),
        new ChainSwapEvent.SourceClosed(book.approved, 25, SwapWorld.hash("old delta 25")));
    return book.records;
  }

  /** Returns the journal of a No voter that follows the upgrade four minutes later. */
  public static List<JournalRecord> followedLate() {
    JournalBook book = new JournalBook(WORLD);
    book.begin(4);
    book.approval("03:12:00");
    Hash id = book.approved;
    long activation = WORLD.certificate.activation().timeMillis();
    book.shiftMillis = activation - Instant.parse("2026-01-31T03:12:00Z").toEpochMilli();
    book.at(
        "03:16:00",
        new ChainSwapEvent.Activated(
            id,
            WORLD.sourceId(),
            SwapWorld.HEIGHT,
            WORLD.certificate.activation().hash(),
            WORLD.certificate,
            true),
        new ChainSwapEvent.AlphaStarted(id, WORLD.targetId()));
    book.blockMillis = activation + 3_000;
    book.at("03:16:02", new ChainSwapEvent.Completed(id, 1, SwapWorld.hash("new delta 1")));
    return book.records;
  }

  /** Returns the journal of a validator that hands over to the mainnet build. */
  static List<JournalRecord> handedOver() {
    JournalBook book = new JournalBook(MAINNET);
    book.begin(1);
    book.yes();
    book.resolved();
    book.approval("03:12:00");
    book.activated();
    book.at(
        "03:12:06",
        new ChainSwapEvent.SourceClosed(book.approved, 25, SwapWorld.hash("old delta 25")),
        new ChainSwapEvent.HandedOver(book.approved, MAINNET.targetId()));
    book.at("03:12:07", new NodeEvent.NodeStopped(20, "handed over by proposal " + book.approved));
    return book.records;
  }

  /** Returns the journal of a validator on whose chain the proposal was closed without a tally. */
  static List<JournalRecord> closed(ProposalStatus status) {
    JournalBook book = new JournalBook(WORLD);
    book.begin(1);
    book.yes();
    book.at(
        "03:08:00",
        new GovernorEvent.StatusRecorded(book.chain, book.approved, 22, status),
        new RatifierEvent.ProposalClosed(
            book.chain,
            book.approved,
            22,
            SwapWorld.hash("block 22"),
            GOVERNORS,
            PUBLICS,
            status,
            Optional.empty()));
    return book.records;
  }

  /**
   * Adds the events of a Yes voter: the proposal, the checks before its vote, the votes, and a full
   * disk.
   */
  private void yes() {
    at("03:04:10", new GovernorEvent.ProposalRecorded(chain, world.proposal));
    ProposalTerms terms = world.proposal.terms();
    for (var cid : new TreeSet<>(List.of(terms.alphaParams(), terms.deltaParams()))) {
      at("03:04:11", new GovernorEvent.ParametersPinned(chain, cid, 700));
    }
    at(
        "03:04:12",
        new GovernorEvent.GenesisRebuilt(
            chain, approved, terms.alphaExpectedHash(), terms.deltaExpectedHash(), true));
    at("03:05:00", new GovernorEvent.VoteCast(chain, approved, Ballot.YES, Optional.empty()));
    votes();
    at(
        "03:06:00",
        new ChainSwapEvent.Blocked(
            approved, world.sourceId(), world.targetId(), SwapWorld.HEIGHT, FULL));
  }

  private void resolved() {
    at("03:09:30", new ChainSwapEvent.Resumed(approved, FULL, Occasion.TIME));
    at(
        "03:09:30",
        new ChainSwapEvent.Preflighted(
            approved, world.sourceId(), world.targetId(), SwapWorld.HEIGHT));
  }

  /** Returns the journal of the fourth validator, which stays on the source chain. */
  static List<JournalRecord> stayed() {
    return stayed(Optional.of("03:12:00"));
  }

  /** The decisions in old journals lack the time of their block. */
  static List<JournalRecord> stayed(Optional<String> blockTime) {
    JournalBook book = new JournalBook(WORLD);
    book.begin(4);
    book.rejection();
    book.at("03:04:10", new GovernorEvent.ProposalRecorded(book.chain, WORLD.proposal));
    book.at(
        "03:05:20",
        new GovernorEvent.VoteCast(book.chain, book.approved, Ballot.NO, Optional.empty()));
    book.votes();
    book.start("03:13:40", NodeEvent.NodeStarted.NO_END);
    book.blockMillis =
        blockTime.map(time -> Instant.parse("2026-01-31T" + time + "Z").toEpochMilli()).orElse(0L);
    book.approval("03:13:42");
    return book.records;
  }

  private void begin(int validator) {
    at("03:00:00", new NodeEvent.JournalBegan(List.of()));
    start("03:00:00", "nothing is recorded");
    at(
        "03:00:02",
        new GenesisEvent.GenesisAccepted(
            world.sourceId(), 4, List.of(attestation(1), attestation(2), attestation(3))),
        new GenesisEvent.GenesisAttested(world.sourceId(), attestation(validator)));
  }

  private org.alphadelta.protocol.genesis.SignedAttestation attestation(int validator) {
    return world.attestation(world.source, validator);
  }

  private void start(String time, String lastEnd) {
    at(
        time,
        new NodeEvent.NodeStarted(
            "network-upgrades",
            "0.4.0",
            SwapWorld.hash("configuration"),
            lastEnd,
            List.of(),
            List.of()));
  }

  private void rejection() {
    Hash id = REJECTED.id();
    at("03:01:00", new GovernorEvent.ProposalRecorded(chain, REJECTED));
    at("03:01:30", vote(id, 2, Ballot.YES, 5, SwapWorld.hash("yes of v2")));
    at("03:01:40", vote(id, 3, Ballot.NO, 6, SwapWorld.hash("no of v3")));
    BallotCount governors = new BallotCount(1, 1, 0);
    at(
        "03:01:40",
        new GovernorEvent.TallyRecorded(chain, id, 6, governors, NONE),
        new GovernorEvent.StatusRecorded(chain, id, 30, ProposalStatus.REJECTED));
    SortedSet<PublicKey> yes = new TreeSet<>(List.of(world.key(2).publicKey()));
    at(
        "03:04:00",
        new RatifierEvent.ProposalClosed(
            chain,
            id,
            30,
            SwapWorld.hash("block 30"),
            governors,
            NONE,
            ProposalStatus.REJECTED,
            decision(REJECTED, yes)));
  }

  private Optional<Decision> decision(Proposal proposal, SortedSet<PublicKey> yes) {
    return Optional.of(
        Decision.of(Approval.of(proposal.terms(), world.founders, yes, yes), world.founders));
  }

  private GovernorEvent vote(
      Hash proposal, int voter, Ballot ballot, long height, Hash transaction) {
    PublicKey key = world.key(voter).publicKey();
    Role role = voter == 5 ? Role.PUBLIC : Role.GOVERNOR;
    return new GovernorEvent.VoteRecorded(
        chain, proposal, key, role, new CastBallot(ballot, height, transaction));
  }

  /** Adds the votes that the certificate contains, and the fourth governor's vote. */
  private void votes() {
    int second = 10;
    for (int voter : List.of(1, 2, 3, 5)) {
      PublicKey key = world.key(voter).publicKey();
      Hash transaction =
          world.certificate.yesVotes().stream()
              .filter(signed -> signed.transaction().sender().equals(key))
              .findFirst()
              .orElseThrow()
              .id();
      at("03:05:" + second++, vote(approved, voter, Ballot.YES, second, transaction));
    }
    at("03:05:30", vote(approved, 4, Ballot.NO, 20, SwapWorld.hash("no of v4")));
    at("03:05:30", new GovernorEvent.TallyRecorded(chain, approved, 20, GOVERNORS, PUBLICS));
  }

  private void approval(String time) {
    SortedSet<PublicKey> yes = new TreeSet<>();
    List.of(1, 2, 3, 5).forEach(voter -> yes.add(world.key(voter).publicKey()));
    at(
        time,
        new GovernorEvent.StatusRecorded(
            chain, approved, SwapWorld.HEIGHT, ProposalStatus.APPROVED));
    at(
        time,
        new RatifierEvent.ProposalApproved(
            chain,
            approved,
            SwapWorld.HEIGHT,
            world.certificate.activation().hash(),
            GOVERNORS,
            PUBLICS,
            world.certificate.stayers(),
            decision(world.proposal, yes)));
  }

  private void activated() {
    Hash block = world.certificate.activation().hash();
    at(
        "03:12:01",
        new ChainSwapEvent.Activated(
            approved, world.sourceId(), SwapWorld.HEIGHT, block, world.certificate, false),
        new ChainSwapEvent.AlphaGenesisVerified(approved, world.targetId().alpha()));
  }

  private void swap() {
    activated();
    at("03:12:01", new ChainSwapEvent.AlphaStarted(approved, world.targetId()));
    at(
        "03:12:04",
        new ChainSwapEvent.AlphaStable(approved, 3, SwapWorld.hash("new alpha 3")),
        new ChainSwapEvent.DeltaGenesisVerified(approved, world.targetId().delta()),
        new ChainSwapEvent.DeltaStarted(approved, world.targetId()));
    at("03:12:05", new ChainSwapEvent.Completed(approved, 1, SwapWorld.hash("new delta 1")));
    at("03:12:06", new ChainSwapEvent.SourceClosed(approved, 25, SwapWorld.hash("old delta 25")));
  }

  private void at(String time, Canonical... events) {
    long millis = Instant.parse("2026-01-31T" + time + "Z").toEpochMilli() + shiftMillis;
    for (Canonical event : events) {
      String stream =
          switch (event) {
            case NodeEvent e -> Streams.NODE;
            case GenesisEvent e -> Streams.GENESIS;
            case GovernorEvent e -> Streams.GOVERNOR;
            case RatifierEvent e -> Streams.RATIFIER;
            default -> ChainSwap.STREAM;
          };
      HashChain end = ends.getOrDefault(stream, HashChain.start(stream));
      HashLinked<Canonical> plain =
          end.buildNextRecord(
              event, CODECS, millis, subject -> Optional.ofNullable(causes.get(subject)));
      HashLinked<Canonical> next =
          blockMillis > 0 ? plain.withBlockTime(blockMillis, CODECS) : plain;
      ends.put(stream, end.withRecord(next));
      records.add(next.record());
      next.record()
          .correlation()
          .ifPresent(about -> causes.put(about.id(), new EventId(stream, next.sequence())));
    }
  }
}
