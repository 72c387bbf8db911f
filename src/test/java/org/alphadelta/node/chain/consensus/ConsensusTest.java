package org.alphadelta.node.chain.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.metrics.RoundTimer;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.node.metrics.SignatureTally;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineConfig;
import org.alphadelta.protocol.consensus.engine.StageSigner;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.pool.SampleBlocks;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the consensus actor of validator 1 of four, with a real engine, log and guard. */
class ConsensusTest extends ActorSystemTest {
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final GenesisPair PAIR = Pairs.testnet(FOUR, 1000);

  private final HeldBlocks held = new HeldBlocks();
  private final ProcessorDemand demand = new ProcessorDemand(() -> 0);
  private final NodeMetrics metrics = new NodeMetrics();
  private boolean hasSiblings;
  private StageSigner signer;
  private TestProbe<ChainLedger.Command> ledger;
  private TestProbe<Mempool.Command> mempool;
  private TestProbe<Consensus.Notification> pair;
  private ActorRef<Consensus.Command> consensus;

  @BeforeEach
  void begin() throws Exception {
    actors = new ActorSystemRun(home);
    spawn(home, Timeouts.STANDARD, new MemberHeights(() -> 0));
  }

  private void spawn(Path folder, Timeouts timeouts, MemberHeights heights) throws Exception {
    ledger = actors.probe();
    mempool = actors.probe();
    pair = actors.probe();
    FileDisk disk = new FileDisk();
    HomeLayout layout = new HomeLayout(folder);
    KeyPair self = Actors.pair(1);
    ValidatorKeys keys = ValidatorKeys.of(self);
    signer = new StageSigner(PAIR.alpha().header(), FOUR, keys, state -> {});
    Engine engine =
        new Engine(
            new EngineConfig(
                PAIR.id().chain(ChainKind.ALPHA),
                any -> timeouts,
                Proposers.ROTATING,
                0,
                timeouts,
                hasSiblings,
                Set.of()),
            signer.storageWith(
                FileConsensusLog.open(disk, layout.consensusLog(PAIR.id(), ChainKind.ALPHA))),
            TestChains.VERIFIER,
            held,
            Optional.of(keys));
    var setup =
        new Consensus.Setup(
            engine,
            Optional.empty(),
            new Consensus.Blocks(ledger.getRef(), mempool.getRef(), heights),
            new Consensus.Bodies(held, new CompactSender(), metrics.chains()),
            new SignatureTally(metrics.chains(), engine.chain(), self.publicKey()::equals),
            new RoundTimer(metrics.chains(), ChainKind.ALPHA, MonotonicClock.system()),
            signer::close);
    consensus = actors.kit.spawn(Consensus.create(demand, () -> setup, pair.getRef()));
  }

  @Test
  void aForgedVoteClosesTheConnectionAndNothingElse() {
    member(2).connects();
    FakePeer byzantine = member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    SignedVote vote = vote(2, Optional.empty());
    byzantine.says(frame(new SignedVote(vote(3, Optional.empty()).vote(), vote.signature())));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    assertThat(standing().heard()).contains(Actors.v(3));
    pair.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void acknowledgesEveryMessageExactlyOnce() {
    FakePeer member = member(2);
    member.says(nilVote(2)); // before it is connected, and before a height
    member.connects();
    member.says(nilVote(2));
    member.says(new PeerMessage.Ping(7));
    assertThat(
            Stream.generate(member::next).filter(Peer.Handled.class::isInstance).limit(3).toList())
        .hasSize(3);
  }

  @Test
  void asksAMemberAgainWhenItsConnectionIsAnnouncedAgain() {
    FakePeer member = member(2).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    member.connects();
    for (int query = 0; query < 2; query++) {
      assertThat(member.hears(PeerMessage.ConsensusFrame.class).message())
          .isEqualTo(new ConsensusMessage.HeightQuery(1));
    }
  }

  @Test
  void reservesMemoryOnlyForTheCurrentProposer() {
    List<PeerConnection> members =
        Stream.of(2, 3, 4).map(n -> member(n).connects().connection).toList();
    for (long height = 1; height <= 4; height++) {
      consensus.tell(new Consensus.Start(height, FOUR));
      standing();
      PublicKey proposer = Proposers.ROTATING.proposer(height, 0, FOUR);
      assertThat(members)
          .allMatch(peer -> peer.standing().isBlockAwaited() == peer.keys().contains(proposer));
    }
  }

  @Test
  void encodesABroadcastOnlyOnce() {
    FakePeer one = member(2).connects();
    FakePeer other = member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    assertThat(one.hears(PeerMessage.class)).isSameAs(other.hears(PeerMessage.class));
  }

  @Test
  void aMemberThatConnectsAfterTheChainBeganIsAskedBeforeAnyTimerRunsOut() {
    consensus.tell(new Consensus.Start(1, FOUR));
    FakePeer late = member(2).connects();
    late.says(new PeerMessage.Ping(7));

    assertThat(late.next()).isInstanceOf(Peer.Send.class);
  }

  @Test
  void reportsOnlyConnectedMembersAsActive() {
    FakePeer member = member(2).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    member.says(nilVote(2));
    assertThat(standing().heard()).containsExactly(Actors.v(2));
    assertThat(standing().heard()).as("since the last question").isEmpty();
    member.says(nilVote(2));
    member.hangsUp();
    assertThat(standing().heard()).isEmpty();
    FakePeer again = member(2).connects();
    member.hangsUp(); // the end of the old connection comes after the new one
    again.says(nilVote(2));
    assertThat(standing().heard()).containsExactly(Actors.v(2));
  }

  @Test
  void aBatchBeyondTheHeightEndsIt() {
    consensus.tell(new Consensus.Start(1, FOUR));
    assertThat(standing().round()).isEqualTo(-1); // it waits for the others
    consensus.tell(new Consensus.Settled(5));
    assertThat(standing().round()).isZero();
  }

  @Test
  void aLateAnswerOfTheLedgerChangesNothing() {
    member(2).connects();
    consensus.tell(new Consensus.Start(2, FOUR));
    consensus.tell(new Consensus.Start(1, FOUR)); // repeated and late
    consensus.tell(new Consensus.Settled(1));
    consensus.tell(new Consensus.Settled(2));
    consensus.tell(new Consensus.Settled(2));
    assertThat(standing().round()).isGreaterThanOrEqualTo(-1);
    assertThat(pair.expectMessageClass(Consensus.Unvoted.class).gap().last()).isEqualTo(2);
    pair.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void fewOutsidersSeeAProposalAndNoneItsBlock() {
    List<FakePeer> outsiders =
        IntStream.rangeClosed(0, ConsensusPeers.MAX_OBSERVERS)
            .mapToObj(
                i ->
                    new FakePeer(actors, "s" + i, e -> consensus.tell(new Consensus.Event(e)))
                        .connects())
            .toList();
    propose();
    assertThat(outsiders.getFirst().hears(PeerMessage.ConsensusFrame.class).message())
        .isInstanceOfSatisfying(
            ConsensusMessage.ProposalMessage.class, seen -> assertThat(seen.body()).isEmpty());
    outsiders.getLast().hearsNothing();
  }

  /** A member that is behind would disconnect this validator for a large block. */
  @Test
  void onlyAMemberThatKnowsThisValidatorGetsItsBlock() {
    FakePeer knowing = member(2).connects();
    FakePeer undecided = member(3).connects();
    FakePeer behind = member(4).connects();
    NoPeers.recognize(knowing.connection, Verdict.MEMBER);
    NoPeers.recognize(behind.connection, Verdict.NO_MEMBER);
    propose();
    assertThat(proposedBlock(knowing)).isPresent();
    assertThat(proposedBlock(undecided)).isEmpty();
    behind.hearsNothing();
  }

  @Test
  void rebuildsACompactProposalAndServesItsTransactionsAtTheNextHeight() {
    long height = Proposers.ROTATING.proposer(1, 0, FOUR).equals(Actors.v(1)) ? 2 : 1;
    KeyPair key = Actors.pair(Proposers.ROTATING.proposer(height, 0, FOUR));
    List<SignedTransaction> all = SampleBlocks.transfers(3);
    Block block = SampleBlocks.block(height, key.publicKey(), all);
    List<FakePeer> others = Stream.of(2, 3, 4).map(i -> member(i).connects()).toList();
    FakePeer proposer =
        others.stream()
            .filter(peer -> peer.connection.keys().contains(key.publicKey()))
            .findFirst()
            .orElseThrow();
    consensus.tell(new Consensus.Start(height, FOUR));
    var nothing = new ConsensusMessage.HeightAnswer(height, List.of(), List.of(), List.of());
    others.forEach(peer -> peer.says(new PeerMessage.ConsensusFrame(ChainKind.ALPHA, nothing)));

    var proposal = new Forger(PAIR.id().chain(ChainKind.ALPHA), key).proposal(0, block);
    proposer.says(new CompactMessage.CompactBody(ChainKind.ALPHA, SampleBlocks.compact(block)));
    proposer.says(new PeerMessage.ConsensusFrame(ChainKind.ALPHA, proposal.withoutBody()));
    Mempool.Match match = mempool.expectMessageClass(Mempool.Match.class);
    match.replyTo().tell(new Mempool.Matched(PartialBlock.of(match.compact(), all.subList(0, 2))));
    var request = proposer.hears(CompactMessage.MissingRequest.class);
    proposer.says(request.answer(all));
    assertThat(ledger.expectMessageClass(ChainLedger.Validate.class).candidate().body())
        .isEqualTo(block.canonical());

    consensus.tell(new Consensus.Start(height + 1, FOUR));
    assertThat(proposer.says(request).hears(CompactMessage.MissingResponse.class).transactions())
        .containsExactly(all.getLast());
  }

  @Test
  void aMachineWithoutTheBlockLeavesTheAnswerToItsSiblings() throws Exception {
    hasSiblings = true;
    spawn(home.resolve("machine"), Timeouts.STANDARD, new MemberHeights(() -> 0));
    Block block = SampleBlocks.block(1, Actors.v(1), SampleBlocks.transfers(1));
    PartialBlock lacking = PartialBlock.of(SampleBlocks.compact(block), List.of());

    FakePeer member =
        member(2).connects().says(CompactMessage.MissingRequest.of(ChainKind.ALPHA, lacking));

    assertThat(member.next()).isInstanceOf(Peer.Handled.class);
  }

  /** The old timestamp would make the next proposer's clock seem ahead, and so on for ever. */
  @Test
  void aBlockThatWasHeldUntilItsDeadlineIsBuiltAgain() throws Exception {
    hasSiblings = true;
    spawn(
        home.resolve("machine"),
        Timeouts.STANDARD.withBlockInterval(0, 8_000),
        new MemberHeights(() -> 0));
    FakePeer peer = member(2).connects();
    NoPeers.recognize(peer.connection, Verdict.MEMBER);
    Block stale = SampleBlocks.block(1, Actors.v(1), SampleBlocks.transfers(1));
    Block fresh = Pairs.chains(PAIR).alphaBlocks.getFirst().block();
    signer.follow(Actors.committee(1, 0));
    consensus.tell(new Consensus.Start(1, Actors.committee(1, 0)));
    mempool
        .expectMessageClass(Mempool.Gather.class)
        .replyTo()
        .tell(new Mempool.Gathered(1, 0, stale.transactions(), Set.of()));

    for (Block block : List.of(stale, fresh)) {
      ChainLedger.Build build = ledger.expectMessageClass(ChainLedger.Build.class);
      assertThat(build.candidates()).isEqualTo(stale.transactions());
      build
          .replyTo()
          .tell(
              new ChainLedger.Built(
                  1, 0, block, block.canonical(), Optional.of(6_000L), Duration.ZERO));
      standing(); // the hold has begun
      actors.time.timePasses(Duration.ofMillis(600));
    }

    assertThat(proposedBlock(peer)).contains(fresh.canonical());
  }

  private static Optional<Bytes> proposedBlock(FakePeer peer) {
    ConsensusMessage message = peer.hears(PeerMessage.ConsensusFrame.class).message();
    return ((ConsensusMessage.ProposalMessage) message).body();
  }

  /** Lets this validator propose as the only member of its committee. */
  private void propose() {
    Block block = Pairs.chains(PAIR).alphaBlocks.getFirst().block();

    signer.follow(Actors.committee(1, 0));
    consensus.tell(new Consensus.Start(1, Actors.committee(1, 0)));
    mempool
        .expectMessageClass(Mempool.Gather.class)
        .replyTo()
        .tell(new Mempool.Gathered(1, 0, List.of(), Set.of()));
    ledger
        .expectMessageClass(ChainLedger.Build.class)
        .replyTo()
        .tell(
            new ChainLedger.Built(1, 0, block, block.canonical(), Optional.empty(), Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void evidenceIsFoundInWhateverOrderMessagesCome(long seed) {
    FakePeer honest = member(2).connects();
    FakePeer twice = member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    Hash one = Sha256.plain(Bytes.utf8("one block"));
    List<Runnable> events = new ArrayList<>();
    events.add(() -> twice.says(frame(vote(3, Optional.of(one)))));
    events.add(() -> twice.says(nilVote(3)));
    events.add(() -> honest.says(nilVote(2)));
    events.add(() -> honest.says(nilVote(2)));
    events.add(() -> consensus.tell(new Consensus.Start(1, FOUR)));
    events.add(honest::hangsUp);
    events.add(() -> consensus.tell(new Consensus.Settled(0)));
    Collections.shuffle(events, new Random(seed));
    events.forEach(Runnable::run);
    Consensus.EvidenceFound found = pair.expectMessageClass(Consensus.EvidenceFound.class);
    assertThat(found.evidence().offender()).isEqualTo(Actors.v(3));
    pair.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void aVoteThatArrivesAfterTheDecisionCountsAsSigned() {
    Committee seven = Actors.committee(7, 0);
    Block block = Pairs.chains(PAIR).alphaBlocks.getFirst().block();
    Optional<Hash> id = Optional.of(block.hash());
    consensus.tell(new Consensus.Start(1, seven));
    for (int i = 2; i <= 6; i++) {
      member(i).connects().says(frame(vote(VoteType.PRECOMMIT, i, id)));
    }
    KeyPair proposer = Actors.pair(Proposers.ROTATING.proposer(1, 0, seven));
    var proposal = new BlockProposal(1, 0, block.hash(), Optional.empty(), proposer.publicKey());
    var signed =
        new SignedProposal(
            proposal,
            proposer.sign(proposal.signingBytes(PAIR.id().chain(ChainKind.ALPHA))),
            Optional.empty());
    member(2)
        .says(
            PeerMessage.ConsensusFrame.truncatedToFrame(
                ChainKind.ALPHA,
                new ConsensusMessage.ProposalMessage(signed, Optional.of(block.canonical()))));
    ledger
        .expectMessageClass(ChainLedger.Validate.class)
        .replyTo()
        .tell(new ChainLedger.Validated(1, block.hash(), Optional.empty()));
    ledger.expectMessageClass(ChainLedger.Decided.class);

    member(7).connects().says(frame(vote(VoteType.PRECOMMIT, 7, id)));
    standing();

    assertThat(Scrape.of(metrics).sum("adn_signatures_made_total")).isEqualTo(6);
  }

  private Consensus.Progress standing() {
    TestProbe<Consensus.Progress> probe = actors.probe();
    consensus.tell(new Consensus.AskProgress(probe.getRef()));
    return probe.receiveMessage();
  }

  /** Returns another validator, which is not connected yet. */
  private FakePeer member(int validator) {
    return new FakePeer(
        actors,
        peer -> FakePeer.ofMember(peer, validator, PAIR),
        event -> consensus.tell(new Consensus.Event(event)));
  }

  private static SignedVote vote(int validator, Optional<Hash> value) {
    return vote(VoteType.PREVOTE, validator, value);
  }

  private static SignedVote vote(VoteType type, int validator, Optional<Hash> value) {
    Vote vote = new Vote(type, 1, 0, value, Actors.v(validator));
    return new SignedVote(
        vote, Actors.pair(validator).sign(vote.signingBytes(PAIR.id().chain(ChainKind.ALPHA))));
  }

  private static PeerMessage nilVote(int validator) {
    return frame(vote(validator, Optional.empty()));
  }

  private static PeerMessage frame(SignedVote vote) {
    return PeerMessage.ConsensusFrame.truncatedToFrame(
        ChainKind.ALPHA, new ConsensusMessage.VoteMessage(vote));
  }

  @Test
  void theSharesOfClientsApplyWhileConsensusWorks() throws Exception {
    CompletableFuture<Long> price = new CompletableFuture<>();
    // Consensus reads this clock when it starts a height.
    MonotonicClock clock = () -> price.complete(demand.budgetCostNanos(1, 0.25)) ? 0 : 1;
    spawn(home.resolve("other"), Timeouts.STANDARD, new MemberHeights(clock));
    consensus.tell(new Consensus.Start(1, FOUR));
    assertThat(price).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(4L);
  }
}
