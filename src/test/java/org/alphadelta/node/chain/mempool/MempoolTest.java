package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.GossipPace;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.pool.TransactionTracker;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests validator 1's Alpha mempool and its relay on a real chain, with a manual clock. */
class MempoolTest extends ActorSystemTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final Duration INTERVAL = Duration.ofMillis(400);
  private static final int MAX = 1_000;

  private final TestChains chains = Pairs.chains(SOURCE);
  private final AtomicLong nanos = new AtomicLong();
  private ChainEnvironment environment;

  private TestProbe<CommandResult> sender;
  private TestProbe<Mempool.Gathered> agreement;
  private ActorRef<Mempool.Command> mempool;
  private ActorRef<TransactionRelay.Command> relay;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    sender = actors.probe();
    agreement = actors.probe();
    NodeEnvironment node =
        Pairs.serving(
            Pairs.machine(home, Pairs.pins(SOURCE), Optional.of(Actors.pair(1))), SOURCE.id());
    ChainSettings settings =
        Pairs.settings(
            Actors.v(1), MAX, InstantSource.fixed(Instant.ofEpochMilli(1_000)), nanos::get);
    environment = new ChainEnvironment(node, settings);
    mempool = actors.kit.spawn(Mempool.create(environment, INTERVAL, actors::after));

    relay = actors.kit.spawn(TransactionRelay.create(chains.alpha.chain(), mempool, node));
    advance();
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

  private FakePeer peer(String name) {
    return peer(name, PeerClass.PINNED);
  }

  private FakePeer peer(String name, PeerClass peerClass) {
    return new FakePeer(
            actors, name, peerClass, event -> relay.tell(new TransactionRelay.Event(event)))
        .connects();
  }

  private SignedTransaction pay(int from, long sequence) {
    return TestChains.sign(
        chains.alpha.chain(), Actors.pair(from), sequence, TestChains.pay(Actors.v(4), 1));
  }

  private String add(SignedTransaction transaction) {
    relay.tell(
        new TransactionRelay.Submit(transaction, Source.ofRemoteClients("port"), sender.getRef()));
    return switch (sender.receiveMessage()) {
      case CommandResult.Accepted accepted -> "accepted";
      case CommandResult.Recorded recorded -> throw new AssertionError(recorded);
      case CommandResult.Refused refused -> refused.code();
    };
  }

  private void gather(int round) {
    mempool.tell(
        new Mempool.Gather(chains.alpha.nextHeight(), round, round == 0, agreement.getRef()));
  }

  private List<SignedTransaction> gathered(int round) {
    gather(round);
    return agreement.receiveMessage().candidates();
  }

  /** Waits until the relay has handled all earlier messages and gossiped the new transactions. */
  private void settle() {
    add(pay(2, 99));
    actors.time.timePasses(GossipPace.MAX_INTERVAL);
  }

  /** Starts another relay, whose mempool is a probe. */
  private TestProbe<Mempool.Command> relayToProbe() {
    TestProbe<Mempool.Command> pool = actors.probe();
    relay =
        actors.kit.spawn(
            TransactionRelay.create(chains.alpha.chain(), pool.getRef(), environment.node()));
    return pool;
  }

  private TransactionGossip gossip(SignedTransaction... transactions) {
    return new TransactionGossip(List.of(transactions));
  }

  @Test
  void aSendersTransactionsWaitInTheOrderOfTheirSequence() {
    assertThat(add(pay(2, 1))).as("a gap").isEqualTo("wrong-sequence");
    assertThat(add(pay(2, 0))).isEqualTo("accepted");
    assertThat(add(pay(2, 1))).isEqualTo("accepted");
    assertThat(add(pay(3, 0))).isEqualTo("accepted");
    assertThat(add(pay(2, 0))).as("the same again").isEqualTo("accepted");
    assertThat(gathered(0).stream().filter(t -> t.transaction().sender().equals(Actors.v(2))))
        .containsExactly(pay(2, 0), pay(2, 1));
    assertThat(gathered(0)).hasSize(3);
  }

  @Test
  void aTransactionForAnotherChainOrWithAnotherSignatureIsRefused() {
    SignedTransaction foreign =
        TestChains.sign(chains.delta.chain(), Actors.pair(2), 0, TestChains.pay(Actors.v(3), 1));
    assertThat(add(foreign)).isEqualTo("wrong-chain");
    SignedTransaction forged =
        new SignedTransaction(pay(2, 0).transaction(), pay(3, 0).signature());
    assertThat(add(forged)).isEqualTo("bad-signature");
  }

  @Test
  void metricsShowWhatWaitsAndWhatPeersSentInVain() {
    FakePeer sloppy = peer("sloppy");
    sloppy.says(gossip(pay(2, 0), pay(3, 7)));
    sloppy.says(gossip(new SignedTransaction(pay(4, 0).transaction(), pay(3, 0).signature())));
    assertThat(sloppy.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    gathered(1);

    Scrape before = Scrape.of(environment.node().metrics());
    assertThat(before.sum("adn_mempool_transactions")).isEqualTo(1);
    assertThat(before.sum("adn_transactions_rejected_total", "peer", "wrong-sequence"))
        .isEqualTo(1);
    assertThat(before.sum("adn_transactions_rejected_total", "peer", "bad-signature")).isEqualTo(1);
    assertThat(before.sum("adn_transactions_rejected_total")).isEqualTo(2);

    mempool.tell(new Mempool.Leave());
    gathered(1);

    Scrape after = Scrape.of(environment.node().metrics());
    assertThat(after.sum("adn_mempool_transactions")).isZero();
    assertThat(after.sum("adn_transactions_dropped_total", "chain-left")).isEqualTo(1);
  }

  @Test
  void aClientStillLearnsOfADropAfterTheMempoolOfALeftChainHasStopped() {
    mempool.tell(
        new Mempool.Submit(
            Draft.of(TestChains.pay(Actors.v(4), 1)),
            RequestDeadline.NEVER,
            Optional.of(sender.getRef())));
    sender.receiveMessage();
    SignedTransaction waiting = pay(1, 0);
    OpenRelays relays = new OpenRelays();

    mempool.tell(new Mempool.Leave());
    mempool.tell(new Mempool.Retire(waiting.transaction().chain(), relays));
    sender.expectTerminated(mempool);

    assertThat(relays.findDropByStoppedMempool(ChainKind.ALPHA, waiting.id()))
        .contains(new TransactionFate.Dropped(waiting.id(), DropReasons.CHAIN_LEFT));
  }

  private TransactionWatch watch(SignedTransaction... transactions) {
    var watch =
        new TransactionWatch(
            chains.alpha.chain(), Stream.of(transactions).map(SignedTransaction::id).toList());
    mempool.tell(new Mempool.Watch(watch));
    return watch;
  }

  private boolean hasEnded(TransactionWatch watch) throws InterruptedException {
    fate(watch.ids().getFirst()); // the mempool has then handled all earlier messages
    return watch.await(0);
  }

  @Test
  void aWatchEndsWithTheBlockOfItsLastTransaction() throws InterruptedException {
    add(pay(2, 0));
    add(pay(2, 1));
    TransactionWatch both = watch(pay(2, 0), pay(2, 1), pay(2, 0));
    TransactionWatch abandoned = watch(pay(2, 0));
    mempool.tell(new Mempool.Unwatch(abandoned));
    block(pay(2, 0));
    assertThat(hasEnded(both)).isFalse();
    block(pay(2, 1));
    assertThat(hasEnded(both)).isTrue();
    assertThat(both.ids())
        .map(id -> both.findExit(id).orElseThrow().height().orElseThrow())
        .containsExactly(chains.alpha.height() - 1, chains.alpha.height());
    assertThat(hasEnded(abandoned)).as("the mempool has forgotten it").isFalse();
  }

  @Test
  void aWatchGuessesNoHeightAfterBlockSyncOrIfItComesAfterTheBlock() throws InterruptedException {
    add(pay(2, 0));
    TransactionWatch early = watch(pay(2, 0));
    chains.alphaBlock(pay(2, 0));
    chains.alphaBlock();
    advance(pay(2, 0));
    for (TransactionWatch watch : List.of(early, watch(pay(2, 0)))) {
      assertThat(hasEnded(watch)).isTrue();
      assertThat(watch.findExit(pay(2, 0).id())).contains(TransactionWatch.Exit.UNKNOWN);
    }
  }

  @Test
  void aWatchLearnsOfADropWhicheverComesFirst() throws InterruptedException {
    add(pay(2, 0));
    TransactionWatch early = watch(pay(2, 0));
    mempool.tell(new Mempool.Leave());
    for (TransactionWatch watch : List.of(early, watch(pay(2, 0)))) {
      assertThat(hasEnded(watch)).isTrue();
      assertThat(watch.findExit(pay(2, 0).id()).orElseThrow().drop())
          .contains(DropReasons.CHAIN_LEFT);
    }
  }

  @Test
  void aWatchEndsWhenTheMempoolStops() throws InterruptedException {
    add(pay(2, 0));
    TransactionWatch watch = watch(pay(2, 0));
    assertThat(hasEnded(watch)).isFalse();
    actors.kit.stop(mempool);
    assertThat(watch.await(Duration.ofSeconds(20).toNanos())).isTrue();
    assertThat(watch.findExit(pay(2, 0).id())).isEmpty();
  }

  @Test
  void ownTransactionsTakeTheNextSequenceNumbers() {
    mempool.tell(
        new Mempool.Submit(
            Draft.of(TestChains.pay(Actors.v(4), 1)),
            RequestDeadline.NEVER,
            Optional.of(sender.getRef())));
    mempool.tell(
        new Mempool.Submit(
            Draft.of(TestChains.pay(Actors.v(4), 1)),
            RequestDeadline.NEVER,
            Optional.of(sender.getRef())));
    assertThat(sender.receiveMessage()).isEqualTo(new CommandResult.Accepted(pay(1, 0).id()));
    assertThat(sender.receiveMessage()).isEqualTo(new CommandResult.Accepted(pay(1, 1).id()));
  }

  private void order(RequestDeadline deadline) {
    Draft draft = Draft.of(TestChains.pay(Actors.v(4), 1));
    mempool.tell(new Mempool.Submit(draft, deadline, Optional.of(sender.getRef())));
  }

  private Hash orderAccepted() {
    order(RequestDeadline.NEVER);
    return sender.expectMessageClass(CommandResult.Accepted.class).id();
  }

  private Optional<TransactionFate> fate(Hash id) {
    TestProbe<Optional<TransactionFate>> client = actors.probe();
    mempool.tell(new Mempool.Lookup(id, client.getRef()));
    return client.receiveMessage();
  }

  /** Restarts after a power cut, which only the outbox survives. */
  private void restartWithOnlyTheOutbox() {
    gathered(1);
    actors.kit.stop(mempool);
    new FileTree(new FileDisk(), environment.node().home().mempools()).delete();
    mempool = actors.kit.spawn(Mempool.create(environment, INTERVAL, actors::after));
    advance();
  }

  @Test
  void theNextRunContinuesWithThePendingPaymentsOfTheLast() {
    orderAccepted();
    orderAccepted();
    block(pay(1, 0));

    restartWithOnlyTheOutbox();

    assertThat(orderAccepted()).isEqualTo(pay(1, 2).id());
    assertThat(gathered(1)).containsExactly(pay(1, 1), pay(1, 2));
    assertThat(fate(pay(1, 0).id())).as("its record has ended").isEmpty();
  }

  @Test
  void theNextRunKeepsAPendingNoAndThePaymentAfterIt() {
    Hash proposal =
        Pairs.propose(chains, 2, Pairs.terms(SOURCE, Pairs.successor(SOURCE, 3, 1000), 40));
    advance();
    Payload no = new Payload.CastVote(proposal, Ballot.NO);
    TypedVotes.sign(environment.node(), chains.alpha, no);
    mempool.tell(
        new Mempool.Submit(Draft.of(no), RequestDeadline.NEVER, Optional.of(sender.getRef())));
    Hash vote = sender.expectMessageClass(CommandResult.Accepted.class).id();
    Hash payment = orderAccepted();

    restartWithOnlyTheOutbox();

    assertThat(fate(payment)).containsInstanceOf(TransactionFate.Pending.class);
    assertThat(gathered(1)).map(SignedTransaction::id).containsExactly(vote, payment);
  }

  /** A client repeats a request whose answer it has missed, which stores the payment again. */
  @Test
  void theNextRunKeepsThePaymentsAfterOneThatWasRepeated() {
    orderAccepted();
    orderAccepted();
    assertThat(submit(SOURCE.alpha().hash(), 1, 0, TestChains.pay(Actors.v(4), 1)))
        .isEqualTo(pay(1, 0).id().hex());

    restartWithOnlyTheOutbox();

    assertThat(gathered(1)).containsExactly(pay(1, 0), pay(1, 1));
    assertThat(orderAccepted()).isEqualTo(pay(1, 2).id());
  }

  @Test
  void theNextRunReportsADropAndDoesNotSendThatPaymentAgain() {
    Hash dropped = orderAccepted();
    nanos.addAndGet(environment.settings().mempoolLifetime().toNanos());
    actors.time.timePasses(Mempool.SWEEP_INTERVAL);

    restartWithOnlyTheOutbox();

    assertThat(fate(dropped)).contains(new TransactionFate.Dropped(dropped, DropReasons.EXPIRED));
    assertThat(gathered(1)).isEmpty();
  }

  @Test
  void aPaymentThatWasMadeBetweenTwoRunsIsNotCalledLostForGood() {
    Hash paid = orderAccepted();
    chains.alphaBlock(pay(1, 0));

    restartWithOnlyTheOutbox();

    assertThat(fate(paid)).contains(new TransactionFate.Dropped(paid, DropReasons.SEQUENCE_PASSED));
    assertThat(DropReasons.isFinal(DropReasons.SEQUENCE_PASSED.code())).isFalse();
  }

  @Test
  void theOutboxDoesNotGrowWithThePaymentsThatAreMade() throws IOException {
    ChainId chain = chains.alpha.chain();
    var waiting = new TransactionFate.Pending(pay(1, 0).id(), pay(1, 0), 60_000);
    var ofAClient = new TransactionFate.Pending(pay(2, 0).id(), pay(2, 0), 60_000);
    var paid = new TransactionFate.Pending(pay(1, 1).id(), pay(1, 1), 60_000);
    List<TransactionFate> local = List.of(waiting, ofAClient);
    try (Outbox outbox = new Outbox(environment.node(), chain, environment.clock(), () -> local)) {
      outbox.store(waiting);
      outbox.store(paid);
      outbox.writeIncludedAndDropped(
          Collections.nCopies(1_000, new TransactionFate.Included(paid.id())));
      outbox.store(paid);
      outbox.writeIncludedAndDropped(List.of(new TransactionFate.Included(paid.id())));

      assertThat(outbox.read()).containsExactly(waiting);
    }
    assertThat(Files.size(environment.node().home().outbox(chain))).isLessThan(1_000);
  }

  @Test
  void aSignatureThatCannotBeStoredGoesNowhere() {
    NodeEnvironment node = environment.node();
    Disk failing =
        InterceptedDisk.of(
            node.disk(),
            (operation, file) -> {
              if (operation.equals("write")) {
                throw new DiskFailure("write", file, "the disk is broken");
              }
            });
    var broken = new ChainEnvironment(Records.with(node, "disk", failing), environment.settings());
    mempool = actors.kit.spawn(Mempool.create(broken, INTERVAL, actors::after));
    advance();
    FakePeer member = new FakePeer(actors, "member", PeerClass.MEMBER, event -> {});
    mempool.tell(new Mempool.PeerConnected(member.connection));

    order(RequestDeadline.NEVER);

    sender.expectTerminated(mempool);
    member.hearsNothing();
    sender.expectNoMessage(ActorSystemRun.SILENCE);
    assertThat(node.home().mempool(chains.alpha.chain())).doesNotExist();
  }

  @Test
  void aPaymentIsNotSignedAfterItsDeadline() {
    order(RequestDeadline.after(Duration.ZERO));
    sender.expectMessage(CommandResult.TOO_LATE);
    assertThat(gathered(1)).isEmpty();
  }

  /** Returns the id of the signed transaction, or the code of the refusal. */
  private String submit(Hash genesis, int key, long sequence, Payload payload) {
    var draft =
        new Draft(Optional.of(genesis), Optional.of(Actors.v(key)), Optional.of(sequence), payload);
    mempool.tell(new Mempool.Submit(draft, RequestDeadline.NEVER, Optional.of(sender.getRef())));
    return switch (sender.receiveMessage()) {
      case CommandResult.Accepted(Hash id) -> id.hex();
      case CommandResult.Recorded recorded -> throw new AssertionError(recorded);
      case CommandResult.Refused refused -> refused.code();
    };
  }

  @Test
  void aRepeatedDraftPaysOnceWhateverTheKeyAndTheChain() {
    Payload invoice = TestChains.payOnce(Actors.v(4), 1, "invoice");
    SignedTransaction first = TestChains.sign(chains.alpha, Actors.pair(1), invoice);
    Hash genesis = SOURCE.alpha().hash();
    assertThat(submit(SOURCE.delta().hash(), 1, 0, invoice)).isEqualTo("wrong-chain");
    assertThat(submit(genesis, 1, 0, invoice)).isEqualTo(first.id().hex());
    assertThat(submit(genesis, 1, 0, invoice)).isEqualTo(first.id().hex());
    environment.node().keys().orElseThrow().add(Actors.pair(2));
    assertThat(submit(genesis, 2, 0, invoice)).isEqualTo("nonce-pending");
    block(first);
    assertThat(submit(genesis, 1, 0, invoice)).isEqualTo("wrong-sequence");
    assertThat(submit(genesis, 2, 0, invoice)).isEqualTo("nonce-used");
  }

  @Test
  void aNamedSenderMustBeOneOfTheValidatorsKeys() {
    var submit =
        new Mempool.Submit(
            new Draft(
                Optional.empty(),
                Optional.of(Actors.v(2)),
                Optional.empty(),
                TestChains.pay(Actors.v(4), 1)),
            RequestDeadline.NEVER,
            Optional.of(sender.getRef()));
    mempool.tell(submit);
    assertThat(sender.expectMessageClass(CommandResult.Refused.class).code())
        .isEqualTo("not-own-key");
    environment.node().keys().orElseThrow().add(Actors.pair(2));
    mempool.tell(submit);
    assertThat(sender.receiveMessage()).isEqualTo(new CommandResult.Accepted(pay(2, 0).id()));
  }

  @Test
  void aProposerWithNothingWaitingWaitsForTheIntervalOrTheFirstTransaction() {
    block();
    gather(0);
    assertThat(add(pay(2, 99))).as("the question is handled").isEqualTo("wrong-sequence");
    agreement.expectNoMessage(ActorSystemRun.SILENCE);
    actors.time.timePasses(INTERVAL);
    assertThat(agreement.receiveMessage().candidates()).isEmpty();
    gather(0);
    add(pay(2, 0));
    assertThat(agreement.receiveMessage().candidates()).containsExactly(pay(2, 0));
  }

  /** After a failover the validator's proposal is already late. */
  @Test
  void proposesImmediatelyAfterARestart() {
    assertThat(gathered(0)).isEmpty();
  }

  @Test
  void restartDoesNotSkipADayLongBlockInterval() {
    mempool = actors.kit.spawn(Mempool.create(environment, Duration.ofDays(1), actors::after));
    advance();
    gather(0);
    agreement.expectNoMessage(ActorSystemRun.SILENCE);
  }

  /** Makes the proposer linger: a slow block had two transactions, and only one is pending. */
  private void linger() {
    add(pay(2, 0));
    nanos.set(Duration.ofSeconds(10).toNanos());
    block(pay(2, 0), pay(3, 0));
    add(pay(2, 1));
    gather(0);
    assertThat(add(pay(2, 99))).as("the question is handled").isEqualTo("wrong-sequence");
    agreement.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void aProposerLingersForAsManyTransactionsAsThereWere() {
    linger();
    add(pay(3, 1));
    assertThat(agreement.receiveMessage().candidates()).hasSize(2);
  }

  @Test
  void aProposerLingersForAMomentOnly() {
    linger();
    actors.time.timePasses(ProposalTiming.MAX_LINGER);
    assertThat(agreement.receiveMessage().candidates()).hasSize(1);
  }

  @Test
  void aSingleSenderWaitsForNoTimer() {
    FakePeer peer = peer("peer");
    add(pay(2, 0));
    peer.hears(TransactionGossip.class);
    block(pay(2, 0));
    add(pay(2, 1));
    assertThat(peer.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 1)));

    add(pay(2, 2));
    nanos.set(Duration.ofSeconds(10).toNanos());
    block(pay(2, 1));
    assertThat(gathered(0)).containsExactly(pay(2, 2));
  }

  @Test
  void shorterIntervalReleasesAWaitingProposer() {
    block();
    gather(0);
    mempool.tell(new Mempool.SetEmptyBlockInterval(INTERVAL.multipliedBy(2)));
    actors.time.timePasses(INTERVAL);
    agreement.expectNoMessage(ActorSystemRun.SILENCE);
    mempool.tell(new Mempool.SetEmptyBlockInterval(Duration.ZERO));
    assertThat(agreement.receiveMessage().candidates()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, PINNED", "false, UNTRUSTED"})
  void onlyRemoteClientsShareTheBudgetOfUntrustedPeers(boolean isLocal, PeerClass budget) {
    Source source = isLocal ? Source.LOCAL : Source.ofRemoteClients("port");
    var batch = new TransactionBatch.Submitted(List.of(pay(2, 0)), source, results -> {});
    assertThat(batch.senderClass()).isEqualTo(budget);
    assertThat(batch.mayUseAllCores()).isEqualTo(isLocal);
  }

  /** A proposer may be waiting for the first transaction. */
  @Test
  void aTransactionAfterAPauseIsPassedOnAtOnceAndTheNextOnesTogether() {
    FakePeer peer = peer("peer");
    add(pay(2, 0));
    assertThat(peer.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 0)));
    add(pay(2, 1));
    add(pay(3, 0));
    peer.hearsNothing();
    actors.time.timePasses(GossipPace.MAX_INTERVAL);
    assertThat(peer.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 1), pay(3, 0)));
  }

  @Test
  void gossipsNewTransactionsExceptToTheirSourceAndNeverRefusedOnes() {
    FakePeer from = peer("from");
    FakePeer other = peer("other");
    from.says(gossip(pay(2, 0), pay(2, 5)));
    from.says(gossip(pay(2, 1)));
    awaitWaiting(2);
    settle();
    assertThat(other.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 0)));
    assertThat(other.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 1)));
    other.says(gossip(pay(2, 0)));
    settle();
    from.hearsNothing();
    other.hearsNothing();
  }

  @Test
  void gossipsOwnTransactionsToMembersButNotThoseOfOtherMembers() {
    FakePeer member = peer("member", PeerClass.MEMBER);
    FakePeer pinned = peer("pinned");

    peer("from", PeerClass.MEMBER).says(gossip(pay(2, 0)));
    assertThat(pinned.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 0)));
    mempool.tell(
        new Mempool.Submit(
            Draft.of(TestChains.pay(Actors.v(4), 1)), RequestDeadline.NEVER, Optional.empty()));
    awaitWaiting(2);
    settle();

    assertThat(member.hears(TransactionGossip.class)).isEqualTo(gossip(pay(1, 0)));
  }

  @Test
  void aBurstOfOneAccountIsTakenInItsOrderHoweverManyMessagesItNeeds() {
    FakePeer from = peer("from");
    for (int i = 0; i < 300; i += 10) {
      from.says(
          new TransactionGossip(
              LongStream.range(i, i + 10).mapToObj(sequence -> pay(2, sequence)).toList()));
    }
    awaitWaiting(300);
  }

  private void blockWithPause(SignedTransaction... included) {
    chains.alphaBlock(included);
    BlockContext next = chains.alpha.nextBlockContext(Optional.empty());
    ChainParameters slow = new ChainParameters(2_000, 5, 20, 2, 100, 3, 1, 1_900, 0, 0);
    BlockContext paused =
        new BlockContext(
            next.chain(), slow, 0, next.committee(), next.height(), next.previous(), next.anchor());
    mempool.tell(new Mempool.Advanced(chains.alpha.state(), paused, List.of(included)));
  }

  @Test
  void duringTheMinimumBlockIntervalOnlyGovernanceIsUrgent() {
    FakePeer peer = peer("peer");
    add(pay(2, 0));
    peer.hears(TransactionGossip.class);
    blockWithPause(pay(2, 0));
    add(pay(2, 1));
    Payload proposal =
        new Payload.SubmitProposal(
            TermsBuilder.from(chains.alpha.chain(), Actors.committee(4, 0)).activation(40).build());
    SignedTransaction signed = TestChains.sign(chains.alpha, Actors.pair(1), proposal);
    assertThat(add(signed)).isEqualTo("accepted");
    assertThat(peer.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 1)));
    assertThat(peer.hears(TransactionGossip.class)).isEqualTo(gossip(signed));
  }

  @Test
  void aMemberRepeatsToMembersOnlyWhatEnteredHere() {
    peer("from", PeerClass.MEMBER).says(gossip(pay(2, 0)));
    add(pay(3, 0));
    awaitWaiting(2);
    FakePeer later = peer("new", PeerClass.MEMBER);
    settle();
    nanos.addAndGet(Duration.ofMillis(TransactionTracker.REPEAT_MILLIS).toNanos());
    actors.time.timePasses(Mempool.SWEEP_INTERVAL);
    assertThat(later.hears(TransactionGossip.class)).isEqualTo(gossip(pay(3, 0)));
  }

  private List<String> addAll(SignedTransaction... transactions) {
    TestProbe<List<CommandResult>> client = actors.probe();
    relay.tell(
        new TransactionRelay.SubmitBatch(List.of(transactions), Source.LOCAL, client.getRef()));
    return client.receiveMessage().stream()
        .map(
            result -> result instanceof CommandResult.Refused refused ? refused.code() : "accepted")
        .toList();
  }

  @Test
  void aLocalBatchIsAnsweredInOrderUpToItsFirstForgery() {
    assertThat(addAll(pay(2, 0), pay(2, 5), pay(2, 0), unsigned(pay(2, 1)), pay(2, 1)))
        .containsExactly("accepted", "wrong-sequence", "accepted", "bad-signature");
    assertThat(gathered(1)).containsExactly(pay(2, 0));
  }

  @Test
  void aRestartKeepsMoreLocalTransfersThanThePortMayHold() {
    var small =
        new ChainEnvironment(
            environment.node(), Pairs.settings(Actors.v(1), 2, environment.clock(), nanos::get));
    Runnable restart =
        () -> {
          actors.kit.stop(mempool);
          mempool = actors.kit.spawn(Mempool.create(small, INTERVAL, actors::after));
          advance();
        };
    restart.run();
    relay = actors.kit.spawn(TransactionRelay.create(chains.alpha.chain(), mempool, small.node()));
    assertThat(addAll(pay(2, 0), pay(2, 1), pay(2, 2), pay(2, 3))).containsOnly("accepted");
    assertThat(add(pay(3, 0))).isEqualTo("accepted");
    restart.run();
    assertThat(gathered(1)).hasSize(5);
  }

  @Test
  void aForgedSignatureEndsTheConnectionThatBroughtIt() {
    FakePeer from = peer("from");
    SignedTransaction forged =
        new SignedTransaction(pay(2, 1).transaction(), pay(3, 0).signature());
    from.says(gossip(pay(2, 0), forged, pay(3, 0)));
    assertThat(from.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    awaitWaiting(1);
  }

  /** Returns validator 1's proposal, whose target committee has a key that is not on the curve. */
  private SignedTransaction proposalWithInvalidKey(long activation) {
    List<Member> members = new ArrayList<>(Actors.committee(4, 0).members());
    members.add(new Member(PublicKey.of(new byte[PublicKey.LENGTH]), Role.PUBLIC));
    TermsBuilder terms = TermsBuilder.from(chains.alpha.chain(), Committee.of(members));
    return TestChains.sign(
        chains.alpha,
        Actors.pair(1),
        new Payload.SubmitProposal(terms.activation(activation).build()));
  }

  private SignedTransaction unsigned(SignedTransaction signed) {
    return new SignedTransaction(signed.transaction(), pay(3, 0).signature());
  }

  /** The second proposal also fails a cheap check, because its activation height is too low. */
  @ParameterizedTest
  @ValueSource(longs = {40, 1})
  void anUnsignedProposalInAMembersNameEndsTheConnection(long activation) {
    FakePeer from = peer("outsider", PeerClass.UNTRUSTED);
    from.says(gossip(unsigned(proposalWithInvalidKey(activation))));
    assertThat(from.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
  }

  @Test
  void thePortChecksAProposalsSignatureBeforeItsKeys() {
    assertThat(add(unsigned(proposalWithInvalidKey(40)))).isEqualTo("bad-signature");
    assertThat(add(proposalWithInvalidKey(40))).isEqualTo("invalid-key");
  }

  @Test
  void aSignedProposalWithInvalidTermsEndsTheConnection() {
    FakePeer from = peer("member", PeerClass.MEMBER);
    from.says(gossip(pay(2, 0), proposalWithInvalidKey(40)));
    assertThat(from.isClosed(GoodbyeReason.MISBEHAVED)).contains("key");
    awaitWaiting(1);
  }

  @Test
  void aTransactionOfAnotherNetworkEndsTheConnection() {
    ChainId foreign = Pairs.testnet(5).id().chain(ChainKind.ALPHA);
    FakePeer from = peer("outsider", PeerClass.UNTRUSTED);
    from.says(gossip(TestChains.sign(foreign, Actors.pair(2), 0, TestChains.pay(Actors.v(3), 1))));
    assertThat(from.isClosed(GoodbyeReason.MISBEHAVED)).contains("wrong-chain");
  }

  /** A relay that is a block ahead or behind forwards transactions that this node refuses. */
  @Test
  void aRelayOfTransactionsThatNoLongerApplyStaysConnected() {
    Payload late =
        new Payload.SubmitProposal(
            TermsBuilder.from(chains.alpha.chain(), Actors.committee(4, 0)).activation(1).build());
    FakePeer from = peer("relay");
    from.says(
        gossip(
            TestChains.sign(chains.alpha, Actors.pair(1), late),
            pay(2, 7),
            TestChains.sign(chains.delta, Actors.pair(2), TestChains.pay(Actors.v(3), 1))));
    from.says(gossip(pay(2, 0)));
    awaitWaiting(1);
    from.hearsNothing();
  }

  @Test
  void screensOneRequestAtATimeHoweverManyPeersSend() {
    TestProbe<Mempool.Command> busy = relayToProbe();
    busy.expectMessageClass(Mempool.Listen.class);
    int peers = Limits.MAX_GOSSIPED_TRANSACTIONS + 10;
    TransactionGossip first = gossip(pay(2, 0));
    TransactionGossip second = gossip(pay(2, 1));
    for (int i = 0; i < peers; i++) {
      new FakePeer(actors, "flood " + i, event -> relay.tell(new TransactionRelay.Event(event)))
          .says(first)
          .says(second);
    }
    int questions = 0;
    for (int left = 2 * peers; left > 0; questions++) {
      Mempool.Screen asked = busy.expectMessageClass(Mempool.Screen.class);
      busy.expectNoMessage(ActorSystemRun.SILENCE);
      int batches = asked.batches().size();
      assertThat(batches).isLessThanOrEqualTo(Limits.MAX_GOSSIPED_TRANSACTIONS);
      asked
          .replyTo()
          .tell(
              new Mempool.Screened(
                  Collections.nCopies(batches, List.of(new TransactionPool.Check.Known()))));
      left -= batches;
    }
    assertThat(questions).as("what waits is asked about together").isLessThan(10);
  }

  @Test
  void joinsAPeersWaitingMessagesUpToTheSizeOfOneMessage() {
    TestProbe<Mempool.Command> busy = relayToProbe();
    busy.expectMessageClass(Mempool.Listen.class);
    FakePeer peer = peer("peer", PeerClass.UNTRUSTED);
    busy.expectMessageClass(Mempool.PeerConnected.class);
    int messages = Limits.MAX_GOSSIPED_TRANSACTIONS + 3;
    List<SignedTransaction> sent = LongStream.range(0, messages).mapToObj(i -> pay(2, i)).toList();
    sent.forEach(transaction -> peer.says(gossip(transaction)));

    for (var expected :
        List.of(
            sent.subList(0, 1),
            sent.subList(1, messages - 2),
            sent.subList(messages - 2, messages))) {
      Mempool.Screen asked = busy.expectMessageClass(Mempool.Screen.class);
      assertThat(asked.batches().getFirst().transactions()).isEqualTo(expected);
      asked.replyTo().tell(new Mempool.Screened(List.of(List.of())));
    }
    peer.isHandled(messages);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 4", "0, 80, 10", "0, 2000, 20", "1600, 0, 200", "9000, 9000, 250"})
  void collectsGossipForLongerOnASlowerChain(
      long minMillis, long blockMillis, long intervalMillis) {
    assertThat(GossipPace.interval(Duration.ofMillis(minMillis), Duration.ofMillis(blockMillis)))
        .hasMillis(intervalMillis);
  }

  @Test
  void acknowledgesQueuedBatchesOfADisconnectedPeer() {
    TestProbe<Mempool.Command> busy = relayToProbe();
    FakePeer gone = peer("gone");
    gone.says(gossip(pay(2, 0))).says(gossip(pay(2, 1))).says(gossip(pay(2, 2)));
    gone.hangsUp();
    gone.isHandled(2); // all but the one that the mempool has
  }

  @Test
  void outsidersBringTransactionsAndAreToldNone() {
    FakePeer follower = peer("follower", PeerClass.UNTRUSTED);
    FakePeer member = peer("member", PeerClass.MEMBER);

    peer("wallet", PeerClass.UNTRUSTED).says(gossip(pay(2, 0)));

    assertThat(member.hears(TransactionGossip.class)).isEqualTo(gossip(pay(2, 0)));
    follower.hearsNothing();
    peer("newcomer", PeerClass.UNTRUSTED).hearsNothing();
  }

  private void awaitWaiting(int transactions) {
    agreement.awaitAssert(
        ActorSystemRun.PATIENCE, () -> assertThat(gathered(1)).hasSize(transactions));
  }
}
