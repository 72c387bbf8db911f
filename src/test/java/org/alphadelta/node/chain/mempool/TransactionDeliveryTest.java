package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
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
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.More;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transaction that an observer accepted is repeated until it is in a block, or is dropped. */
@Tag("campaign")
class TransactionDeliveryTest extends ActorSystemTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final Duration PAUSE = Duration.ofMillis(TransactionTracker.REPEAT_MILLIS);
  private static final Duration HALF_LIFE = Pairs.MEMPOOL_LIFETIME.dividedBy(2);

  private final TestChains chains = Pairs.chains(SOURCE);
  private final AtomicLong nanos = new AtomicLong();
  private Optional<ValidatorKeys> keys = Optional.empty();
  private int capacity = 1_000;
  private ActorRef<Mempool.Command> mempool;
  private ActorRef<TransactionRelay.Command> relay;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    start();
  }

  private void start() {
    NodeEnvironment node =
        Records.with(Pairs.machine(home, Pairs.pins(SOURCE), Optional.empty()), "keys", keys);
    ChainSettings settings =
        Pairs.settings(
            Actors.v(1), capacity, () -> Instant.EPOCH.plusNanos(nanos.get()), nanos::get);
    mempool =
        actors.kit.spawn(
            Mempool.create(
                new ChainEnvironment(node, settings), Duration.ofSeconds(1), actors::after));
    relay = actors.kit.spawn(TransactionRelay.create(chains.alpha.chain(), mempool, node));
    advance();
    settle();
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
    relay.tell(
        new TransactionRelay.Submit(transaction, Source.ofRemoteClients("port"), client.getRef()));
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
    relay = actors.kit.spawn(TransactionRelay.create(chains.alpha.chain(), stalled.getRef(), node));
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
    pass(PAUSE);

    assertThat(reads(validator)).hasSize(100).startsWith(pay(2, 0), pay(3, 0));
    assertThat(reads(validator)).containsExactly(pay(3, 99));
  }

  /** The next hop may have had a full mempool, a gap, or a lagging chain. It never says so. */
  @Test
  void aRelayRepeatsUntilABlockHasTheTransaction() {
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
  void aClientsTransferIsRepeatedWithItsPredecessorsEvenToTheirSource() {
    FakePeer validator = peer("validator", PeerClass.MEMBER);
    gossips(validator, pay(2, 0), pay(2, 1));

    assertThat(post(pay(2, 1))).isEqualTo("accepted");
    pass(PAUSE);

    assertThat(reads(validator)).containsExactly(pay(2, 0), pay(2, 1));
    restartAfter(Duration.ZERO);
    assertThat(fate(pay(2, 1))).isEqualTo("pending");
  }

  @Test
  void aPeerThatDoesNotReadGetsNoFurtherRepeatOfGovernance() {
    Hash proposal =
        Pairs.propose(chains, 1, Pairs.terms(SOURCE, Pairs.successor(SOURCE, 3, 1000), 40));
    advance();
    SignedTransaction vote =
        TestChains.sign(chains.alpha, Actors.pair(2), new Payload.CastVote(proposal, Ballot.NO));
    post(vote);
    FakePeer slow = peer("slow", PeerClass.MEMBER);
    pass(PAUSE);
    Runnable read = slow.takesLater(TransactionGossip.class);

    pass(PAUSE);
    slow.hearsNothing();

    read.run();
    pass(PAUSE);
    assertThat(reads(slow)).containsExactly(vote);
  }

  @Test
  void anUntrustedPeerGetsRepeatsOnlyAsTheLastResort() {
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
    FakePeer validator = peer("validator", PeerClass.MEMBER);
    pass(Duration.ZERO);
    assertThat(reads(validator)).containsExactly(pay(2, 1));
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

  /** The sentry may hold a rival of each of them, and never say so. */
  @Test
  void aSeriesOfStuckTransfersDelaysNoClient() {
    FakePeer sentry = peer("sentry", PeerClass.PINNED);
    post(pay(2, 0));
    assertThat(reads(sentry)).containsExactly(pay(2, 0));
    pass(Duration.ofSeconds(61));
    assertThat(reads(sentry)).containsExactly(pay(2, 0));

    assertThat(post(pay(3, 0))).isEqualTo("accepted");
    pass(Duration.ZERO);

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
  void aRelayDoesNotAnswerARepeatOfWhatItHoldsWithAnother() {
    FakePeer first = peer("first", PeerClass.PINNED);
    FakePeer second = peer("second", PeerClass.PINNED);
    gossips(first, pay(1, 0));
    assertThat(reads(second)).containsExactly(pay(1, 0));

    gossips(second, pay(1, 0));
    pass(Duration.ZERO);

    first.hearsNothing();
    second.hearsNothing();
  }

  private List<SignedTransaction> payments(int sender, int count) {
    return LongStream.range(0, count).mapToObj(i -> pay(sender, i)).toList();
  }

  /** Makes the mempool so small that peers have two transfers in common, and a validator one. */
  private void shrinkMempool() {
    capacity = 2;
    restartAfter(Duration.ZERO);
  }

  @Test
  void aValidatorHasOneReserveWithItsSentriesAndLosesNothingToOthers() {
    shrinkMempool();
    floods(validator(1, "first"), 1, 3);
    FakePeer sentry =
        connect(
            peer ->
                PeerRoles.sentryOf(
                    Actors.v(1), FakePeer.connection(peer, "sentry", PeerClass.PINNED)));
    for (FakePeer same : List.of(validator(1, "fresh node key"), sentry)) {
      same.says(new TransactionGossip(List.of(pay(2, 0))));
      assertThat(same.next()).isInstanceOf(Peer.SetAside.class);
    }
    assertThat(fate(pay(2, 0))).isEqualTo("none");

    floods(validator(2, "honest"), 3, 1);
    assertThat(post(pay(4, 0))).isEqualTo("accepted");
    assertThat(payments(1, 3)).map(this::fate).containsOnly("pending");
  }

  @Test
  void aPeerWithoutRoomGetsNoCreditUntilABlockHasMadeRoom() {
    shrinkMempool();
    FakePeer peer = validator(1, "eager");
    peer.says(new TransactionGossip(payments(1, 4)));
    peer.says(new TransactionGossip(List.of(pay(1, 4))));
    peer.says(new MoreRequest(ChainKind.ALPHA, 7)).says(new MoreRequest(ChainKind.ALPHA, 7));
    assertThat(List.of(peer.next(), peer.next(), peer.next()))
        .as("the connection reads on")
        .allMatch(Peer.SetAside.class::isInstance);
    assertThat(peer.next()).as("the second request").isInstanceOf(Peer.Handled.class);
    assertThat(fate(pay(1, 3))).isEqualTo("none");

    block(pay(1, 0), pay(1, 1));

    assertThat(peer.hears(More.class)).isEqualTo(new More(ChainKind.ALPHA, 7));
    assertThat(fate(pay(1, 4))).isEqualTo("pending");
  }

  @Test
  void aVoteOvertakesTheTransfersThatWaitForRoom() {
    Hash proposal =
        Pairs.propose(chains, 1, Pairs.terms(SOURCE, Pairs.successor(SOURCE, 3, 1000), 40));
    shrinkMempool();
    SignedTransaction vote =
        TestChains.sign(chains.alpha, Actors.pair(2), new Payload.CastVote(proposal, Ballot.NO));
    FakePeer peer = validator(2, "busy");

    peer.says(new TransactionGossip(payments(3, 4))).says(new TransactionGossip(List.of(vote)));

    assertThat(peer.next()).isInstanceOf(Peer.SetAside.class);
    assertThat(peer.next()).isInstanceOf(Peer.Handled.class);
    assertThat(List.of(fate(vote), fate(pay(3, 3)))).containsExactly("pending", "none");
  }

  @Test
  void framesBeyondTheCreditAreDroppedAndTheOthersEndWithTheConnection() {
    shrinkMempool();
    FakePeer peer = validator(1, "greedy");
    floods(peer, 1, 3);
    var frame = new TransactionGossip(List.of(pay(2, 0)));
    int allowed = Limits.GOSSIP_CREDIT_BYTES / frame.creditBytes();
    for (int i = 0; i < allowed; i++) {
      assertThat(peer.says(frame).next()).isInstanceOf(Peer.SetAside.class);
    }

    assertThat(peer.says(frame).next()).isInstanceOf(Peer.Handled.class);

    peer.hangsUp();
    peer.isHandled(allowed);
    block(pay(1, 0));
    assertThat(fate(pay(2, 0))).isEqualTo("none");
  }

  /** The credit of 99 validators on two chains would not fit, and cost some their connection. */
  @Test
  void whileMemoryIsLowOnlyAPeersFirstFrameWaits() {
    shrinkMempool();
    FakePeer peer = validator(1, "one of many");
    peer.connection.standing().setMemoryLowCheck(() -> true);
    assertThat(peer.says(new TransactionGossip(payments(1, 4))).next())
        .isInstanceOf(Peer.SetAside.class);

    assertThat(peer.says(new TransactionGossip(List.of(pay(1, 4)))).next())
        .isInstanceOf(Peer.Handled.class);

    peer.says(new MoreRequest(ChainKind.ALPHA, 7));
    block(pay(1, 0), pay(1, 1));
    assertThat(peer.hears(More.class)).isEqualTo(new More(ChainKind.ALPHA, 7));
    assertThat(List.of(fate(pay(1, 3)), fate(pay(1, 4)))).containsExactly("pending", "none");
  }

  /** Lets clients post more than the credit of a link, and returns those transfers. */
  private List<SignedTransaction> postBeyondCredit() {
    capacity = 5_000;
    restartAfter(Duration.ZERO);
    List<SignedTransaction> all = new ArrayList<>(payments(1, 450));
    all.addAll(payments(2, 450));
    assertThat(all).map(this::post).containsOnly("accepted");
    return all;
  }

  /** Reads frames into a list until the credit is used up, and returns the sender's position. */
  private static long readsUntilPause(FakePeer peer, List<SignedTransaction> into) {
    long position = 0;
    while (position < Limits.GOSSIP_CREDIT_BYTES) {
      TransactionGossip frame = peer.reads(TransactionGossip.class);
      into.addAll(frame.transactions());
      position += frame.transactions().isEmpty() ? 0 : frame.creditBytes();
    }
    return position;
  }

  @Test
  void aLinkPausesWithoutCreditAndALaterAnswerMakesUpForLostOnes() {
    List<SignedTransaction> all = postBeyondCredit();
    FakePeer validator = validator(1, "slow");
    pass(PAUSE);
    List<SignedTransaction> got = new ArrayList<>();
    long position = readsUntilPause(validator, got);

    pass(Duration.ZERO);
    pass(Duration.ZERO);
    while (validator.hears(MoreRequest.class).position() < position) {}
    assertThat(validator.next())
        .as("no further transfers")
        .isInstanceOfSatisfying(
            Peer.Send.class,
            send -> assertThat(send.frame().message()).isInstanceOf(MoreRequest.class));
    validator.says(new More(ChainKind.ALPHA, position));

    while (got.size() < all.size()) {
      got.addAll(reads(validator));
    }
    assertThat(got).isEqualTo(all);
  }

  private FakePeer guardedValidator() {
    return connect(
        peer -> {
          PeerConnection connection = FakePeer.ofMember(peer, 1, "guarded");
          PeerRoles.makePrivate(connection);
          return connection;
        });
  }

  @Test
  void aSentryPassesOnItsPeersTransfersAndStoresOnlyThoseOfItsClients() {
    FakePeer validator = guardedValidator();
    FakePeer stranger = peer("stranger", PeerClass.UNTRUSTED);

    gossips(stranger, pay(2, 0));
    gossips(stranger, pay(2, 1));
    post(pay(3, 0));
    pass(Duration.ZERO);

    assertThat(List.of(reads(validator), reads(validator), reads(validator)))
        .containsExactly(List.of(pay(2, 0)), List.of(pay(2, 1)), List.of(pay(3, 0)));
    assertThat(List.of(fate(pay(2, 0)), fate(pay(3, 0)))).containsExactly("none", "pending");

    var forged = new SignedTransaction(pay(2, 2).transaction(), pay(2, 0).signature());
    stranger.says(new TransactionGossip(List.of(forged))).isClosed(GoodbyeReason.MISBEHAVED);
    validator.hearsNothing();
  }

  @Test
  void aSentryDropsWhatItsOwnStateRulesOut() {
    block(pay(2, 0));
    FakePeer validator = guardedValidator();
    FakePeer stranger = peer("stranger", PeerClass.UNTRUSTED);
    SignedTransaction ofNobody = pay(24, 0);
    SignedTransaction tooMuch = pay(3, 0, Long.MAX_VALUE / 2);
    SignedTransaction expired = payUntil(3, chains.alpha.height());

    gossips(stranger, ofNobody, pay(2, 0), tooMuch, expired, pay(2, 1));

    assertThat(reads(validator)).containsExactly(pay(2, 1));
    gossips(stranger, ofNobody);
    validator.hearsNothing();
  }

  @Test
  void aLaggingSentryPassesAHotAccountAtOnceAndANewOneWhenItIsRepeated() {
    FakePeer validator = guardedValidator();
    FakePeer observer = peer("observer", PeerClass.UNTRUSTED);

    gossips(observer, pay(2, 5_000), pay(24, 0), pay(2, 5_001));
    assertThat(reads(validator)).containsExactly(pay(2, 5_000), pay(2, 5_001));

    block(
        TestChains.sign(
            chains.alpha.chain(),
            Actors.pair(2),
            0,
            TestChains.pay(Actors.pair(24).publicKey(), 500)));
    gossips(observer, pay(24, 0));
    assertThat(reads(validator)).containsExactly(pay(24, 0));
  }

  @Test
  void aSentryLetsItsPeersWaitForItsValidatorAndStoresWhenThatIsGone() {
    FakePeer validator = guardedValidator();
    FakePeer observer = peer("observer", PeerClass.UNTRUSTED);
    var frame = new TransactionGossip(List.of(pay(2, 0)));
    for (int i = 0; i < Limits.GOSSIP_CREDIT_BYTES / frame.creditBytes(); i++) {
      gossips(observer, pay(2, 0));
    }
    assertThat(observer.says(frame).next()).isInstanceOf(Peer.SetAside.class);
    observer.says(frame).says(new MoreRequest(ChainKind.ALPHA, 1));

    validator.hangsUp();

    observer.hears(More.class);
    assertThat(fate(pay(2, 0))).isEqualTo("pending");
  }

  @Test
  void aRestartKeepsAllAcceptedTransfersWhateverTheRoomAndTheirLastHeight() {
    long last = chains.alpha.height() + 3;
    List<SignedTransaction> accepted = new ArrayList<>(payments(1, 100));
    accepted.add(payUntil(2, last));
    accepted.forEach(this::post);
    block();
    block();

    shrinkMempool();

    assertThat(accepted).map(this::fate).containsOnly("pending");
    assertThat(post(pay(3, 0))).as("within its reserve").isEqualTo("accepted");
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
