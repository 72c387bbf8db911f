package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.ledger.TroubleProbe;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerRoles;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.voting.ScriptedKey;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.FullPool;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that an observer accepted is offered until it is in a block, or is dropped. */
@Tag("campaign")
class TransactionDeliveryTest extends ActorSystemTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final Duration PAUSE = Duration.ofMillis(TransactionTracker.MAX_PAUSE_MILLIS);
  private static final Duration FIRST_PAUSE =
      Duration.ofMillis(TransactionTracker.FIRST_PAUSE_MILLIS);
  private static final Duration HALF_LIFE = Pairs.MEMPOOL_LIFETIME.dividedBy(2);

  private final TestChains chains = Pairs.chains(SOURCE);
  private final AtomicLong nanos = new AtomicLong();
  private Optional<ValidatorKeys> keys = Optional.empty();
  private int capacity = 1_000;
  private final TroubleProbe trouble = new TroubleProbe();
  private ActorRef<Mempool.Command> mempool;
  private ActorRef<TransactionRelay.Command> relay;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    start();
  }

  private void start() {
    NodeEnvironment node = Pairs.machine(home, Pairs.pins(SOURCE), Optional.empty()).withKeys(keys);
    ChainSettings settings =
        Pairs.settings(
            Actors.v(1), capacity, () -> Instant.EPOCH.plusNanos(nanos.get()), nanos::get);
    mempool =
        actors.kit.spawn(
            Mempool.create(
                new ChainEnvironment(node, settings), Duration.ofSeconds(1), trouble.ref()));
    relay =
        actors.kit.spawn(
            TransactionRelay.create(chains.alpha.chain(), mempool, node, actors::after));
    advance();
    settle();
  }

  /** Restarts the node with the key of validator 1. */
  private void becomeValidator() {
    keys = Optional.of(ValidatorKeys.of(Actors.pair(1)));
    restartAfter(Duration.ZERO);
  }

  private void restartAfter(Duration down) {
    settle();
    actors.kit.stop(relay);
    actors.kit.stop(mempool);
    nanos.addAndGet(down.toNanos());
    start();
  }

  private void advance(SignedTransaction... included) {
    mempool.tell(
        new Mempool.Advanced(
            chains.alpha.state(),
            chains.alpha.nextBlockContext(Optional.empty()),
            List.of(included)));
  }

  private void block(SignedTransaction... included) {
    chains.alphaBlock(included);
    advance(included);
  }

  /** Waits until the relay and the mempool have handled all earlier messages. */
  private void settle() {
    assertThat(post(pay(4, 99))).isEqualTo("wrong-sequence");
  }

  /** Moves the clocks on, and lets the mempool sweep once. */
  private void pass(Duration time) {
    settle();
    nanos.addAndGet(time.toNanos());
    actors.time.timePasses(Mempool.SWEEP_INTERVAL);
    settle();
  }

  private FakePeer peer(String name, PeerClass peerClass) {
    FakePeer peer =
        new FakePeer(
                actors, name, peerClass, event -> relay.tell(new TransactionRelay.Event(event)))
            .connects();
    settle();
    return peer;
  }

  /** Lets a peer gossip, and waits until the mempool has the result. */
  private static void gossips(FakePeer peer, SignedTransaction... transactions) {
    peer.says(new TransactionGossip(List.of(transactions)));
    assertThat(peer.next()).isInstanceOf(Peer.Handled.class);
  }

  private static List<SignedTransaction> reads(FakePeer peer) {
    return peer.reads(TransactionGossip.class).transactions();
  }

  private SignedTransaction pay(int from, long sequence) {
    return pay(from, sequence, 1);
  }

  private SignedTransaction pay(int from, long sequence, long amount) {
    return TestChains.sign(
        chains.alpha.chain(), Actors.pair(from), sequence, TestChains.pay(Actors.v(4), amount));
  }

  private String post(SignedTransaction transaction) {
    TestProbe<CommandResult> client = actors.probe();
    relay.tell(new TransactionRelay.Submit(transaction, false, client.getRef()));
    return client.receiveMessage() instanceof CommandResult.Refused refused
        ? refused.code()
        : "accepted";
  }

  /** Returns "pending", the reason of a drop, or "none". */
  private String fate(SignedTransaction transaction) {
    TestProbe<Optional<TransactionFate>> client = actors.probe();
    mempool.tell(new Mempool.Lookup(transaction.id(), client.getRef()));
    return client
        .receiveMessage()
        .map(
            fate ->
                fate instanceof TransactionFate.Dropped dropped
                    ? dropped.reason().code()
                    : "pending")
        .orElse("none");
  }

  @Test
  void aCompactBlockFindsTheGossipOfMembersThatIsStillBeingChecked() {
    post(pay(1, 0));
    TestProbe<Mempool.Command> stalled = actors.probe();
    NodeEnvironment node = Pairs.machine(home, Pairs.pins(SOURCE), Optional.empty());
    relay =
        actors.kit.spawn(
            TransactionRelay.create(chains.alpha.chain(), stalled.getRef(), node, actors::after));
    mempool.tell(stalled.expectMessageClass(Mempool.Listen.class));
    Map.of(PeerClass.MEMBER, pay(2, 0), PeerClass.UNTRUSTED, pay(3, 0))
        .forEach(
            (kind, transfer) ->
                new FakePeer(
                        actors,
                        kind.name(),
                        kind,
                        event -> relay.tell(new TransactionRelay.Event(event)))
                    .says(new TransactionGossip(List.of(transfer))));
    Block block = chains.alphaBlock(pay(1, 0), pay(2, 0), pay(3, 0)).block();
    Bytes salt = Bytes.of(new byte[CompactBlock.SALT_BYTES]);

    TestProbe<Mempool.Matched> consensus = actors.probe();
    mempool.tell(new Mempool.Match(CompactBlock.of(block, salt, any -> false), consensus.getRef()));

    assertThat(consensus.receiveMessage().block().missingPositions().stream()).containsExactly(2);
  }

  @Test
  void aValidatorThatComesBackGetsTheOldestTransactionToo() {
    post(pay(2, 0));
    LongStream.range(0, 100).forEach(sequence -> post(pay(3, sequence)));

    FakePeer validator = peer("validator", PeerClass.MEMBER);

    assertThat(reads(validator)).hasSize(100).startsWith(pay(2, 0), pay(3, 0));
    assertThat(reads(validator)).containsExactly(pay(3, 99));
  }

  /** The next hop may have had a full mempool, a gap, or a lagging chain. It never says so. */
  @Test
  void aRelayOffersAgainUntilABlockHasTheTransaction() {
    FakePeer edge = peer("edge", PeerClass.PINNED);
    FakePeer next = peer("next", PeerClass.PINNED);
    gossips(edge, pay(2, 0), pay(2, 1));
    assertThat(reads(next)).hasSize(2);

    pass(PAUSE);
    assertThat(reads(next)).containsExactly(pay(2, 0), pay(2, 1));
    block(pay(2, 0));
    pass(PAUSE);
    assertThat(reads(next)).containsExactly(pay(2, 1));
    block(pay(2, 1));
    pass(PAUSE);

    next.hearsNothing();
    edge.hearsNothing();
    assertThat(fate(pay(2, 1))).isEqualTo("none");
  }

  @Test
  void sendingItAgainOffersItWithItsPredecessorsEvenToTheirSource() {
    FakePeer validator = peer("validator", PeerClass.MEMBER);
    gossips(validator, pay(2, 0), pay(2, 1));

    assertThat(post(pay(2, 1))).isEqualTo("accepted");
    pass(Duration.ZERO);

    assertThat(reads(validator)).containsExactly(pay(2, 0), pay(2, 1));
    restartAfter(Duration.ZERO);
    assertThat(fate(pay(2, 1))).isEqualTo("pending");
  }

  @Test
  void aPeerThatDoesNotReadGetsNoFurtherOffer() {
    post(pay(2, 0));
    FakePeer slow = peer("slow", PeerClass.MEMBER);
    Runnable read = slow.takesLater(TransactionGossip.class);

    pass(PAUSE);
    slow.hearsNothing();

    read.run();
    pass(PAUSE);
    assertThat(reads(slow)).containsExactly(pay(2, 0));
  }

  @Test
  void anUntrustedPeerGetsOffersOnlyAsTheLastResort() {
    FakePeer outsider = peer("stranger", PeerClass.UNTRUSTED);
    post(pay(2, 0));
    pass(PAUSE);
    assertThat(reads(outsider)).containsExactly(pay(2, 0));

    peer("validator", PeerClass.MEMBER);
    pass(PAUSE);
    outsider.hearsNothing();
  }

  @Test
  void anExpiredTransactionTakesTheLaterOnesAlongAndFreesItsSender() {
    post(pay(2, 0));
    pass(HALF_LIFE);
    post(pay(2, 1));
    post(pay(3, 0));
    pass(HALF_LIFE.minusMillis(1));
    assertThat(fate(pay(2, 0))).isEqualTo("pending");

    pass(Duration.ofMillis(1));

    assertThat(fate(pay(2, 0))).isEqualTo("expired");
    assertThat(fate(pay(2, 1))).isEqualTo("earlier-dropped");
    assertThat(fate(pay(3, 0))).isEqualTo("pending");
    gossips(peer("echo", PeerClass.UNTRUSTED), pay(2, 0));
    assertThat(post(pay(2, 0, 7))).as("a peer has not brought it back").isEqualTo("accepted");
    assertThat(post(pay(2, 1))).isEqualTo("accepted");
    assertThat(fate(pay(2, 1))).isEqualTo("pending");
  }

  @Test
  void aRivalInABlockDropsOnlyWhatItInvalidates() {
    List.of(pay(2, 0), pay(2, 1), pay(2, 2, 600)).forEach(this::post);

    block(pay(2, 0, 500));

    assertThat(fate(pay(2, 0))).isEqualTo("sequence-used");
    assertThat(fate(pay(2, 1))).isEqualTo("pending");
    assertThat(fate(pay(2, 2, 600))).isEqualTo("insufficient-balance");
  }

  @Test
  void aRestartKeepsPendingAndDroppedTransactionsAndTheirExpiry() {
    List.of(pay(1, 0), pay(2, 0), pay(2, 1), pay(3, 0)).forEach(this::post);
    block(pay(2, 0), pay(3, 0, 5));
    chains.alphaBlock(pay(1, 0, 5)); // The mempool stops before it learns of this block.

    restartAfter(HALF_LIFE);

    assertThat(fate(pay(1, 0))).isEqualTo("sequence-passed");
    assertThat(fate(pay(2, 0))).isEqualTo("none");
    assertThat(fate(pay(3, 0))).isEqualTo("sequence-used");
    assertThat(reads(peer("validator", PeerClass.MEMBER))).containsExactly(pay(2, 1));
    restartAfter(HALF_LIFE);
    assertThat(fate(pay(2, 1))).isEqualTo("expired");
  }

  @Test
  void leavingTheChainDropsEverything() {
    List.of(pay(2, 0), pay(2, 1)).forEach(this::post);

    mempool.tell(new Mempool.Leave());

    assertThat(List.of(fate(pay(2, 0)), fate(pay(2, 1)))).containsOnly("chain-left");
  }

  private SignedTransaction payUntil(int from, long lastValidHeight) {
    return TestChains.sign(
        chains.alpha.chain(),
        Actors.pair(from),
        0,
        TestChains.payUntil(Actors.v(4), 1, lastValidHeight));
  }

  @Test
  void aLocalDropBecomesFinalAtTheLastValidHeightUnlessABlockHoldsTheTransfer() {
    long last = chains.alpha.height() + 3;
    post(payUntil(2, last));
    post(payUntil(3, last));
    pass(Pairs.MEMPOOL_LIFETIME);
    block();
    block();
    assertThat(fate(payUntil(2, last))).isEqualTo("expired");
    block(payUntil(3, last));
    assertThat(fate(payUntil(2, last))).isEqualTo("transaction-expired");
    assertThat(fate(payUntil(3, last))).isEqualTo("none");
  }

  @Test
  void aSavedTransferHasExpiredOnlyIfItsNumberIsUnused() {
    long last = chains.alpha.height() + 3;
    post(payUntil(2, last));
    post(payUntil(3, last));
    chains.alphaBlock(payUntil(3, last));
    chains.alphaTo(last);
    restartAfter(Duration.ZERO);
    assertThat(fate(payUntil(2, last))).isEqualTo("transaction-expired");
    assertThat(fate(payUntil(3, last))).as("it was paid").isEqualTo("sequence-passed");
  }

  @Test
  void aPeerThatIsBehindMayRelayExpiredAndRepeatedTransfers() {
    var once = TestChains.payOnce(Actors.v(4), 1, "invoice");
    block(TestChains.sign(chains.alpha, Actors.pair(1), once));
    SignedTransaction repeat = TestChains.sign(chains.alpha, Actors.pair(1), once);
    gossips(
        peer("behind", PeerClass.UNTRUSTED), payUntil(2, chains.alpha.height()), repeat, pay(3, 0));
    assertThat(fate(payUntil(2, chains.alpha.height()))).isEqualTo("none");
    assertThat(fate(repeat)).isEqualTo("none");
    assertThat(fate(pay(3, 0))).isEqualTo("pending");
  }

  private FakePeer connect(Function<ActorRef<Peer.Command>, PeerConnection> connection) {
    FakePeer peer =
        new FakePeer(actors, connection, event -> relay.tell(new TransactionRelay.Event(event)))
            .connects();
    settle();
    return peer;
  }

  private FakePeer validator(int number, String node) {
    return connect(peer -> FakePeer.ofMember(peer, number, node));
  }

  /** Lets a peer gossip the first transfers of a sender, and checks that they are pending. */
  private void floods(FakePeer peer, int sender, int count) {
    TransactionGossip.batches(LongStream.range(0, count).mapToObj(i -> pay(sender, i)).toList())
        .forEach(batch -> gossips(peer, batch.transactions().toArray(SignedTransaction[]::new)));
    assertThat(fate(pay(sender, count - 1))).isEqualTo("pending");
  }

  @Test
  void aValidatorHasOneShareWithItsSentriesAndAClientEvictsFromIt() {
    capacity = 8;
    restartAfter(Duration.ZERO);
    floods(validator(1, "first"), 1, 8);
    gossips(validator(1, "fresh node key"), pay(2, 0));
    gossips(
        connect(
            peer ->
                PeerRoles.sentryOf(
                    Actors.v(1), FakePeer.connection(peer, "sentry", PeerClass.PINNED))),
        pay(2, 0));
    assertThat(fate(pay(2, 0))).isEqualTo("none");

    floods(validator(2, "honest"), 2, 1);
    assertThat(post(pay(3, 0))).isEqualTo("accepted");
    assertThat(List.of(fate(pay(1, 6)), fate(pay(1, 7)))).containsOnly("evicted");
    pass(Duration.ZERO);
    assertThat(trouble.now().passedOver())
        .contains(new FullPool(8, new Share(Share.Kind.VALIDATOR, Actors.v(1)), 6, 3));
    block(pay(1, 0));
    pass(Duration.ZERO);
    assertThat(trouble.now().passedOver()).isEmpty();
  }

  @Test
  void aBlockThatIsWellFilledForItsVotedLimitDoesNotPassOverTheMempool() {
    capacity = 450;
    restartAfter(Duration.ZERO);
    floods(validator(1, "first"), 1, capacity);
    SignedTransaction[] included =
        LongStream.range(0, 44).mapToObj(i -> pay(2, i)).toArray(SignedTransaction[]::new);
    chains.alphaBlock(included);
    BlockContext next = chains.alpha.nextBlockContext(Optional.empty());
    ChainParameters small =
        Records.with(next.parameters(), "maxBlockBytes", ChainParameters.MIN_BLOCK_BYTES);

    mempool.tell(
        new Mempool.Advanced(
            chains.alpha.state(), Records.with(next, "parameters", small), List.of(included)));
    pass(Duration.ZERO);

    assertThat(trouble.now().passedOver()).isEmpty();
  }

  @Test
  void aValidatorDoesNotEvictWhatAPeerDeliveredFirstOnceAClientHasSentIt() {
    capacity = 8;
    becomeValidator();
    floods(validator(1, "first"), 1, 8);
    assertThat(post(pay(1, 2))).isEqualTo("accepted");
    assertThat(post(pay(2, 0))).isEqualTo("accepted");
    assertThat(post(pay(1, 3))).as("the clients' half is full").isEqualTo("mempool-full");
    floods(peer("second", PeerClass.UNTRUSTED), 3, 2);
    assertThat(List.of(fate(pay(1, 2)), fate(pay(1, 5)))).containsExactly("pending", "evicted");
  }

  /** The sentry may hold a rival of each of them, and never say so. */
  @Test
  void aSeriesOfStuckTransfersDelaysNoClient() {
    FakePeer sentry = peer("sentry", PeerClass.PINNED);
    post(pay(2, 0));
    assertThat(reads(sentry)).containsExactly(pay(2, 0));
    pass(Duration.ofSeconds(61));
    assertThat(reads(sentry)).containsExactly(pay(2, 0));

    assertThat(post(pay(3, 0))).isEqualTo("accepted");

    assertThat(reads(sentry)).containsExactly(pay(3, 0));
  }

  @Test
  void aRelayPassesOnAMembersTransferOnceItIsOverdue() {
    FakePeer honest = validator(2, "honest");
    FakePeer byzantine = validator(1, "byzantine");
    gossips(byzantine, pay(1, 0));
    honest.hearsNothing();

    pass(PAUSE);

    assertThat(reads(honest)).containsExactly(pay(1, 0));
    byzantine.hearsNothing();
  }

  @Test
  void aRelayDoesNotAnswerAnOfferOfWhatItHoldsWithAnother() {
    FakePeer first = peer("first", PeerClass.PINNED);
    FakePeer second = peer("second", PeerClass.PINNED);
    gossips(first, pay(1, 0));
    assertThat(reads(second)).containsExactly(pay(1, 0));

    gossips(second, pay(1, 0));
    pass(Duration.ZERO);

    first.hearsNothing();
    second.hearsNothing();
  }

  @Test
  void gossipedQueuesDoNotMoveIntoTheClientsShareOfAnObserver() {
    capacity = 8;
    restartAfter(Duration.ZERO);
    floods(validator(1, "byzantine"), 1, 4);
    assertThat(post(pay(1, 3))).isEqualTo("accepted");

    assertThat(LongStream.range(0, 4).mapToObj(i -> post(pay(2, i)))).containsOnly("accepted");
  }

  @Test
  void anObserverReportsAnAcceptedTransferThatFellWithAPeersAlsoAfterARestart() {
    capacity = 4;
    restartAfter(Duration.ZERO);
    floods(validator(1, "byzantine"), 1, 3);
    assertThat(List.of(post(pay(1, 2)), post(pay(1, 3)))).containsOnly("accepted");

    assertThat(post(pay(2, 0))).isEqualTo("accepted");
    restartAfter(Duration.ZERO);

    assertThat(List.of(fate(pay(1, 2)), fate(pay(1, 3))))
        .containsExactly("evicted", "earlier-dropped");
  }

  /** Fills the clients' half of a small mempool with the transfers of sender 1. */
  private void fillClientsShare() {
    capacity = 8;
    restartAfter(Duration.ZERO);
    assertThat(LongStream.range(0, 4).mapToObj(i -> post(pay(1, i)))).containsOnly("accepted");
  }

  @Test
  void aStuckTransferGivesWayToAnotherClientOfAnObserver() {
    fillClientsShare();
    pass(Duration.ofSeconds(1));
    assertThat(post(pay(2, 0))).as("none is late yet").isEqualTo("mempool-full");

    post(pay(1, 0));
    pass(untilStuck());

    assertThat(trouble.now().passedOver().orElseThrow().clientRoom()).isEqualTo(4);
    assertThat(post(pay(1, 4))).as("it depends on them").isEqualTo("mempool-full");
    assertThat(post(pay(2, 0))).isEqualTo("accepted");
    assertThat(List.of(fate(pay(1, 2)), fate(pay(1, 3)))).containsExactly("pending", "evicted");
  }

  @Test
  void aStuckTransferGivesWayToAnotherOneOfTheSamePeer() {
    capacity = 4;
    restartAfter(Duration.ZERO);
    FakePeer observer = peer("observer", PeerClass.UNTRUSTED);
    floods(observer, 1, 4);
    pass(untilStuck());

    floods(peer("fresh node key", PeerClass.UNTRUSTED), 2, 1);

    assertThat(fate(pay(1, 3))).isEqualTo("evicted");
  }

  @Test
  void aPeersFloodGivesWayBeforeAClientsLateTransfer() {
    capacity = 8;
    restartAfter(Duration.ZERO);
    floods(validator(1, "byzantine"), 1, 7);
    post(pay(2, 0));
    pass(untilStuck());

    assertThat(post(pay(3, 0))).isEqualTo("accepted");

    assertThat(List.of(fate(pay(2, 0)), fate(pay(1, 6)))).containsExactly("pending", "evicted");
  }

  @Test
  void nothingIsStuckBeforeASlowChainCouldHaveTakenIt() {
    fillClientsShare();
    chains.alphaBlock();
    BlockContext next = chains.alpha.nextBlockContext(Optional.empty());
    ChainParameters slow =
        Records.with(
            Records.with(next.parameters(), "blockIntervalMillis", 10_000L),
            "minBlockIntervalMillis",
            10_000L);
    mempool.tell(
        new Mempool.Advanced(
            chains.alpha.state(), Records.with(next, "parameters", slow), List.of()));

    pass(Duration.ofSeconds(10));
    assertThat(post(pay(2, 0))).isEqualTo("mempool-full");
    pass(FIRST_PAUSE);
    assertThat(post(pay(2, 0))).isEqualTo("accepted");
  }

  /** Returns the time after which a sender's first transfer is stuck. */
  private Duration untilStuck() {
    return FIRST_PAUSE.plusMillis(
        chains.alpha.nextBlockContext(Optional.empty()).parameters().minBlockIntervalMillis());
  }

  @Test
  void nothingIsStuckAtAValidator() {
    becomeValidator();
    fillClientsShare();
    pass(untilStuck());
    assertThat(post(pay(2, 0))).isEqualTo("mempool-full");
    pass(untilStuck());
    assertThat(post(pay(2, 0))).isEqualTo("mempool-full");
  }

  @Test
  void nothingIsStuckWhileTheChainIsStalled() {
    fillClientsShare();
    pass(Mempool.STALLED_AFTER.plusSeconds(1));
    assertThat(post(pay(2, 0))).isEqualTo("mempool-full");
  }

  @Test
  void nothingIsStuckUntilAnHonestProposerHasHadRoom() {
    fillClientsShare();
    SignedTransaction[] included =
        LongStream.range(0, 500).mapToObj(i -> pay(3, i)).toArray(SignedTransaction[]::new);
    chains.alphaBlock(included);
    BlockContext next = chains.alpha.nextBlockContext(Optional.empty());
    ChainParameters small =
        Records.with(next.parameters(), "maxBlockBytes", ChainParameters.MIN_BLOCK_BYTES);
    mempool.tell(
        new Mempool.Advanced(
            chains.alpha.state(), Records.with(next, "parameters", small), List.of(included)));

    block();
    pass(untilStuck());
    assertThat(post(pay(2, 0))).isEqualTo("mempool-full");

    block();
    pass(Duration.ZERO);
    assertThat(post(pay(2, 0))).isEqualTo("accepted");
  }

  /**
   * The attacker replaces its transfers before they are late. It may send the ones that expire as a
   * peer, so that only those behind them are in the clients' share.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transfersThatAreRenewedWithoutPayingGiveWayAtOnce(boolean gossipsTheFirst) {
    int each = UnpaidGossip.BURST / 2 + 5;
    capacity = 4 * each;
    restartAfter(Duration.ZERO);
    long last = chains.alpha.height() + 3;
    List<SignedTransaction> rest =
        LongStream.range(1, each).boxed().flatMap(i -> Stream.of(pay(1, i), pay(2, i))).toList();
    if (gossipsTheFirst) {
      gossips(peer("attacker", PeerClass.UNTRUSTED), payUntil(1, last), payUntil(2, last));
    } else {
      List.of(payUntil(1, last), payUntil(2, last)).forEach(this::post);
    }
    rest.forEach(this::post);
    pass(Duration.ZERO);
    block();
    block();
    block();
    assertThat(fate(rest.getLast())).isEqualTo("earlier-dropped");

    List.of(pay(1, 0), pay(2, 0)).forEach(this::post);
    assertThat(rest.stream().map(this::post)).containsOnly("accepted");

    assertThat(post(pay(3, 0))).isEqualTo("accepted");
    assertThat(List.of(fate(pay(1, each - 2)), fate(pay(1, each - 1))))
        .as("one newcomer costs one transfer")
        .containsExactly("pending", "evicted");
    pass(Duration.ZERO);
    assertThat(post(pay(3, 1))).as("also after a sweep").isEqualTo("accepted");
  }

  @Test
  void transfersThatAreRenewedBehindAnEvictedOneGiveWayAtOnce() {
    int quota = UnpaidGossip.BURST / 2 + 5;
    capacity = 2 * quota;
    restartAfter(Duration.ZERO);
    pass(Duration.ZERO);
    floods(validator(1, "byzantine"), 3, quota - 1);
    for (int round = 0; round < 2; round++) {
      fillClientsShareBehindAPeersTransfer(quota);
      assertThat(post(pay(2, 0))).isEqualTo("mempool-full");
      gossips(peer("evicting " + round, PeerClass.UNTRUSTED), pay(4, round));
      assertThat(List.of(fate(pay(1, 0)), fate(pay(1, quota))))
          .containsExactly("evicted", "earlier-dropped");
      block(pay(4, round));
    }

    fillClientsShareBehindAPeersTransfer(quota);

    assertThat(post(pay(2, 0))).isEqualTo("accepted");
  }

  private void fillClientsShareBehindAPeersTransfer(int quota) {
    FakePeer byzantine = validator(1, "byzantine again");
    gossips(byzantine, pay(1, 0));
    byzantine.hangsUp();
    assertThat(LongStream.rangeClosed(1, quota).mapToObj(i -> post(pay(1, i))))
        .containsOnly("accepted");
  }

  @Test
  void anObserverDoesNotTakeStuckTransfersForCongestion() {
    LongStream.range(0, Congestion.CONGESTED).forEach(i -> post(pay(1, i)));
    pass(Duration.ofSeconds(1));

    assertThat(post(pay(2, 0))).isEqualTo("accepted");
  }

  @Test
  void aRefusedRequestTakesNothingFromTheClientsQuota() {
    capacity = 8;
    becomeValidator();
    floods(validator(1, "first"), 1, 5);
    assertThat(post(pay(1, 4))).isEqualTo("mempool-full");
    assertThat(post(pay(1, 5))).isEqualTo("mempool-full");

    assertThat(LongStream.range(0, 4).mapToObj(i -> post(pay(2, i)))).containsOnly("accepted");
  }

  @Test
  void aValidatorsTransfersAreNoCongestion() {
    becomeValidator();
    floods(validator(1, "flooding"), 1, Congestion.CONGESTED);
    post(pay(2, 0));
    pass(PAUSE);
    assertThat(post(pay(2, 1))).isEqualTo("accepted");
  }

  @Test
  void noBlockIsOverdueUnlessAClientWaitsForIt() {
    becomeValidator();
    floods(peer("flooding", PeerClass.UNTRUSTED), 1, Congestion.CONGESTED);
    pass(PAUSE);
    assertThat(List.of(post(pay(2, 0)), post(pay(2, 1)))).containsOnly("accepted");
  }

  @Test
  void aValidatorsTransfersDoNotDelayTheOffersOfClients() {
    FakePeer flooding = validator(1, "flooding");
    List.of(1, 2, 3).forEach(sender -> floods(flooding, sender, 100));
    post(pay(4, 0));
    assertThat(reads(flooding)).containsExactly(pay(4, 0));
    pass(PAUSE);
    assertThat(reads(flooding)).containsExactly(pay(4, 0));
  }

  @Test
  void aShareInDebtDelaysOnlyTheSendersThatLeftTransfersUnpaid() {
    FakePeer edge = peer("edge", PeerClass.UNTRUSTED);
    List.of(1, 2).forEach(sender -> floods(edge, sender, UnpaidGossip.BURST / 2 + 1));
    block(pay(1, 0, 999), pay(2, 0, 999));
    block(TestChains.sign(chains.alpha, Actors.pair(4), TestChains.pay(Actors.v(1), 10)));
    FakePeer next = peer("next", PeerClass.PINNED);

    gossips(peer("fresh node key", PeerClass.UNTRUSTED), pay(1, 1), pay(3, 0));
    assertThat(reads(next)).containsExactly(pay(3, 0));

    pass(UnpaidGossip.MAX_DEBT);
    assertThat(reads(next)).contains(pay(1, 1));
    block(pay(1, 1), pay(3, 0));
    gossips(edge, pay(1, 2));
    assertThat(reads(next)).containsExactly(pay(1, 2));
  }

  @Test
  void aValidatorGetsNoFurtherBacklogByReconnecting() {
    post(pay(2, 0));
    FakePeer first = validator(1, "first");
    assertThat(reads(first)).containsExactly(pay(2, 0));
    first.hangsUp();
    validator(1, "second").hearsNothing();
  }

  @Test
  void aNodeWithARemoteSignerRestoresNoVoteThatMayHaveBeenReplaced() {
    Hash proposal =
        Pairs.propose(chains, 1, Pairs.terms(SOURCE, Pairs.successor(SOURCE, 3, 1000), 40));
    advance();
    SignedTransaction no =
        SignedTransaction.sign(
            new Transaction(
                chains.alpha.chain(), Actors.v(2), 0, new Payload.CastVote(proposal, Ballot.NO)),
            Actors.pair(2));
    post(no);
    restartAfter(Duration.ZERO);
    assertThat(fate(no)).isEqualTo("pending");

    keys = Optional.of(ValidatorKeys.of(new ScriptedKey(Actors.v(2))));
    restartAfter(Duration.ZERO);

    assertThat(fate(no)).isNotEqualTo("pending");
  }
}
