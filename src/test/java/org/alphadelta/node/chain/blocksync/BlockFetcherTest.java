package org.alphadelta.node.chain.blocksync;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.LagReports;
import org.alphadelta.node.chain.ledger.StoredChain;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.BlocksRequest;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.protocol.wire.PeerMessage.ChainStatus;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests an observer at height 0, with a real ledger and store, among peers at height 4. */
@Isolated("reads the log of the process")
class BlockFetcherTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);
  private final AtomicLong nanos = new AtomicLong(-5);
  private LevelBlockStore store;
  private ChainEnvironment environment;
  private TestProbe<ChainLedger.Notification> pair;
  private ActorRef<BlockFetcher.Command> fetcher;

  @BeforeEach
  void follow() {
    actors = new ActorSystemRun(home);
    pair = actors.probe();
    environment =
        new ChainEnvironment(
            Pairs.observer(home, PAIR),
            Pairs.settings(Actors.v(9), 10, InstantSource.system(), nanos::get));
    ChainOrigin origin = GenesisGenerator.origin(PAIR.alpha());
    store = openBlockStore();
    store.initialize(origin);
    ChainHead head = ChainHead.genesis(origin);
    StoredChain chain =
        new StoredChain(PAIR.alpha(), head, store, new StoredAlphaView(origin, store));
    ActorRef<ChainLedger.Command> ledger =
        actors.kit.spawn(
            ChainLedger.create(environment, chain, LagReports.filterOut(actors, pair.getRef())));
    TestProbe<Consensus.EvidenceFound> evidence = actors.probe();
    fetcher = actors.kit.spawn(BlockFetcher.create(environment, head, ledger, evidence.getRef()));
  }

  /** Connects, and claims a height. */
  private FakePeer peer(String name, long height) {
    return peer(name, PeerClass.UNTRUSTED, height);
  }

  private FakePeer peer(String name, PeerClass peerClass, long height) {
    return new FakePeer(
            actors, name, peerClass, event -> fetcher.tell(new BlockFetcher.Event(event)))
        .connects()
        .says(new ChainStatus(ChainKind.ALPHA, height, chains.alpha.hash(), 0));
  }

  private static BlocksResponse answer(Canonical... blocks) {
    return new BlocksResponse(
        ChainKind.ALPHA, List.of(blocks).stream().map(Canonical::canonical).toList());
  }

  private CertifiedBlock block(int height) {
    return chains.alphaBlocks.get(height - 1);
  }

  private void reaches(long height) {
    pair.awaitAssert(ActorSystemRun.PATIENCE, () -> assertThat(store.height()).isEqualTo(height));
  }

  @Test
  void requestsMoreImmediatelyAfterAPartialResponse() {
    FakePeer peer = peer("peer", Long.MAX_VALUE);
    for (int height = 1; height <= 4; height++) {
      assertThat(peer.hears(BlocksRequest.class).from()).isEqualTo(height);
      peer.says(answer(block(height)));
    }
    reaches(4);
    assertThat(peer.chargedNanos).hasValue(0);
  }

  @Test
  void aValidatorThatHasFailedHoldsUpNoRequestToAnotherPeer() {
    FakePeer byzantine = peer("byzantine", PeerClass.MEMBER, Long.MAX_VALUE);
    byzantine.hears(BlocksRequest.class);
    ChainStatus lie = new ChainStatus(ChainKind.ALPHA, Long.MAX_VALUE, chains.alpha.hash(), 0);
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
    byzantine.says(lie).isHandled(2); // the request has timed out
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
    byzantine.says(lie).hears(BlocksRequest.class);

    FakePeer honest = peer("honest", 4);

    honest.hears(BlocksRequest.class);
    honest.says(answer(block(1)));
    reaches(1);
  }

  @Test
  void chargesForBlocksThatItDidNotRequest() {
    FakePeer byzantine = peer("byzantine", 4);
    byzantine.hears(BlocksRequest.class);
    byzantine.says(answer(block(3)));
    pair.awaitAssert(
        ActorSystemRun.PATIENCE, () -> assertThat(byzantine.chargedNanos).hasPositiveValue());
  }

  @Test
  void chargesForABlockThatNobodySigned() {
    FakePeer byzantine = peer("byzantine", 4);
    byzantine.hears(BlocksRequest.class);
    byzantine.says(answer(TestChains.certify(chains.alpha.chain(), block(1).block(), List.of())));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).isNotEmpty();
    assertThat(byzantine.chargedNanos).hasPositiveValue();
  }

  @Test
  void passesOnTheNextBlockAtOnceIfTheNewHeadOvertakesTheLedgersReply() {
    TestProbe<ChainLedger.Command> ledger = actors.probe();
    TestProbe<Consensus.EvidenceFound> evidence = actors.probe();
    ChainHead genesis = chains.alphaHeads.getFirst();
    fetcher =
        actors.kit.spawn(
            BlockFetcher.create(environment, genesis, ledger.getRef(), evidence.getRef()));
    FakePeer peer = peer("peer", 4);
    peer.hears(BlocksRequest.class);
    peer.says(answer(block(1), block(2)));
    ChainLedger.Take first = nextTake(ledger);

    fetcher.tell(new BlockFetcher.Advanced(chains.alphaHeads.get(1)));
    first.replyTo().tell(new ChainLedger.Taken(chains.alphaHeads.get(1)));

    assertThat(nextTake(ledger).batch().last()).isEqualTo(block(2));
  }

  /**
   * A peer may open its Delta chain after connecting, and then it has missed earlier announcements.
   */
  @Test
  void idleChainRepeatsItsHeight() {
    FakePeer peer = peer("peer", 0);
    ChainStatus first = peer.hears(ChainStatus.class);

    for (int i = 0; i < 2; i++) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      actors.time.timePasses(Duration.ofSeconds(1));
      assertThat(peer.hears(ChainStatus.class).head()).isEqualTo(first.head());
    }
  }

  @Test
  void comparesItsClockWithTheClocksThatMembersAnnounce() {
    long hour = Duration.ofHours(1).toMillis();
    long before = System.currentTimeMillis();
    assertThat(peer("peer", 0).hears(ChainStatus.class).clockMillis())
        .isGreaterThanOrEqualTo(before);
    TestProbe<Peer.Command> members = actors.probe();
    for (int member = 1; member <= 2; member++) {
      fetcher.tell(
          new BlockFetcher.Event(
              new PeerConnection.Received(
                  FakePeer.ofMember(members.getRef(), member, PAIR),
                  new ChainStatus(ChainKind.ALPHA, 0, chains.alpha.hash(), before - hour),
                  0,
                  0)));
    }
    pair.expectMessageClass(ChainLedger.Advanced.class);

    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    actors.time.timePasses(Duration.ofSeconds(1));

    assertThat(pair.expectMessageClass(ChainLedger.ClockCompared.class).aheadMillis())
        .isBetween(hour, hour + ActorSystemRun.PATIENCE.toMillis());
  }

  /** Whoever learns of a block may ask the HTTP port for it, which serves the pair's view. */
  @Test
  void announcesASyncedBlockOnlyOnceThePairHasIt() {
    FakePeer source = peer("source", 4);
    source.hears(BlocksRequest.class);
    source.says(answer(block(1)));
    assertThat(source.hears(BlocksRequest.class).from()).isEqualTo(2);
    source.says(answer(block(2)));
    reaches(2); // so the fetcher has had the ledger's reply for block 1

    FakePeer follower = peer("follower", 0);
    assertThat(follower.hears(ChainStatus.class).height()).isZero();
    fetcher.tell(new BlockFetcher.Advanced(chains.alphaHeads.get(1)));
    assertThat(follower.hears(ChainStatus.class).height()).isOne();
  }

  @Test
  void announcesABlockToObserversAtOnceAndToMembersAtTheNextPoll() {
    FakePeer follower = peer("follower", 0);
    FakePeer member = peer("member", PeerClass.MEMBER, 0);
    follower.hears(ChainStatus.class);
    member.hears(ChainStatus.class);

    fetcher.tell(new BlockFetcher.Advanced(chains.alphaHeads.get(1)));
    fetcher.tell(new BlockFetcher.Advanced(chains.alphaHeads.get(2)));

    assertThat(follower.hears(ChainStatus.class).height()).isEqualTo(1);
    assertThat(follower.hears(ChainStatus.class).height()).isEqualTo(2);
    actors.time.timePasses(Duration.ofMillis(200));
    assertThat(member.hears(ChainStatus.class).height()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "ALPHA, 2000, 1000, false",
    "ALPHA, 2000, 2100, true",
    "ALPHA, 2000, 2500, false",
    "DELTA, 2000, 1000, true",
    "DELTA, 2000, 2500, false",
    "DELTA, 60000, 1000, false"
  })
  void aPunctualChainPairSendsOneHeartbeatBetweenBlocks(
      ChainKind kind, long interval, long age, boolean waits) {
    assertThat(StatusPace.canDeferStatusUntilNextBlock(kind, interval, age)).isEqualTo(waits);
  }

  @Test
  void ignoresUnrequestedBlocks() {
    FakePeer peer = peer("peer", 0);
    peer.says(new BlocksResponse(ChainKind.ALPHA, List.of(Bytes.utf8("no block"))));
    peer.says(answer(block(1)));
    peer.says(new ChainStatus(ChainKind.ALPHA, 4, chains.alpha.hash(), 0));
    assertThat(peer.hears(BlocksRequest.class).from()).isEqualTo(1);
  }

  @Test
  void dropsAPeerThatSendsNoOrUncertifiedBlocksAndAsksAnother() {
    FakePeer malformed = peer("malformed", Long.MAX_VALUE);
    malformed.hears(BlocksRequest.class);
    FakePeer byzantine = peer("byzantine", Long.MAX_VALUE);
    malformed.says(new BlocksResponse(ChainKind.ALPHA, List.of(Bytes.utf8("no block"))));
    malformed.isClosed(GoodbyeReason.MALFORMED);
    byzantine.hears(BlocksRequest.class);
    FakePeer honest = peer("honest", 4);
    CommitCertificate forged =
        Records.with(block(1).certificate(), "signatures", block(2).certificate().signatures());
    byzantine.says(answer(new CertifiedBlock(block(1).block(), forged), block(2)));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    actors.time.timePasses(Duration.ofSeconds(1));
    honest.hears(BlocksRequest.class);
    honest.says(answer(block(1), block(2), block(3), block(4)));
    reaches(4);
  }

  @Test
  void aSilentPeerCostsOneTimeOut() {
    FakePeer silent = peer("silent", Long.MAX_VALUE);
    silent.hears(BlocksRequest.class);
    FakePeer honest = peer("honest", 4);
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
    actors.time.timePasses(Duration.ofSeconds(1));
    honest.hears(BlocksRequest.class);
    honest.says(answer(block(1), block(2), block(3), block(4)));
    reaches(4);
  }

  @Test
  void outsidersThatClaimHeightsCostNoTimeWhileAMemberCanHelp() {
    for (int i = 0; i < 20; i++) {
      peer("silent " + i, Long.MAX_VALUE);
    }
    FakePeer member = peer("member", PeerClass.MEMBER, 4);

    member.hears(BlocksRequest.class);
    member.says(answer(block(1), block(2)));
    member.hears(BlocksRequest.class);
    member.says(answer(block(3), block(4)));

    reaches(4);
  }

  @Test
  void warnsWhenAMemberHasPrunedTheNeededBlock() {
    FakePeer peer = peer("member", PeerClass.MEMBER, 4);
    peer.hears(BlocksRequest.class);

    LoggingTestKit.warn("does not keep block 1 of")
        .expect(actors.kit.system(), () -> peer.says(answer()));
  }

  @Test
  void aValidatorGetsNoFurtherTurnByReconnecting() {
    FakePeer first = validator(1, "first");
    first.hears(BlocksRequest.class);
    validator(1, "second");
    FakePeer honest = validator(2, "honest");
    first.hangsUp();
    validator(1, "third");
    for (int height = 1; height <= 2; height++) {
      assertThat(honest.hears(BlocksRequest.class).from()).isEqualTo(height);
      honest.says(answer(block(height)));
    }
    reaches(2);
  }

  private FakePeer validator(int number, String node) {
    return new FakePeer(
            actors,
            peer -> FakePeer.ofMember(peer, number, node),
            event -> fetcher.tell(new BlockFetcher.Event(event)))
        .connects()
        .says(new ChainStatus(ChainKind.ALPHA, 4, chains.alpha.hash(), 0));
  }

  @Test
  void aResponseIsDecodedOnlyAsFarAsAnHonestOneReaches() {
    SignedTransaction transfer =
        TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(Actors.v(2), 1));
    Block large =
        new Block(
            block(1).block().header(),
            Collections.nCopies(BlockBatch.TARGET_BYTES / transfer.size(), transfer));
    assertThat(
            answer(new CertifiedBlock(large, block(1).certificate()), block(2)).decode().orThrow())
        .hasSize(1);
  }

  @Test
  void dropsAPeerWithAJunkCertificateInTheMiddleAndReportsABatchOnce() {
    pair.expectMessageClass(ChainLedger.Advanced.class);
    FakePeer byzantine = peer("byzantine", 4);
    byzantine.hears(BlocksRequest.class);
    CommitCertificate junk =
        Records.with(block(3).certificate(), "signatures", block(2).certificate().signatures());
    byzantine.says(
        answer(
            CommittedBlock.of(block(1)),
            CommittedBlock.withoutCertificate(block(2).block()),
            new CommittedBlock(block(3).block(), Optional.of(junk)),
            CommittedBlock.of(block(4))));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    byzantine.hangsUp();
    assertThat(pair.expectMessageClass(ChainLedger.Advanced.class).view().height()).isEqualTo(1);

    FakePeer honest = peer("honest", 4);
    assertThat(honest.hears(BlocksRequest.class).from()).isEqualTo(2);
    honest.says(
        answer(
            CommittedBlock.withoutCertificate(block(2).block()),
            CommittedBlock.withoutCertificate(block(3).block()),
            CommittedBlock.of(block(4))));
    assertThat(pair.expectMessageClass(ChainLedger.Advanced.class).view().height()).isEqualTo(4);
    assertThat(store.block(3)).contains(CommittedBlock.withoutCertificate(block(3).block()));
  }

  private static ChainLedger.Take nextTake(TestProbe<ChainLedger.Command> ledger) {
    return ledger.receiveMessage() instanceof ChainLedger.Take take ? take : nextTake(ledger);
  }
}
