package org.alphadelta.node.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.TransactionRelay;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BlockExecutor.Candidate;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests validator 1's Alpha ledger with a real store and mempool. The test plays consensus and
 * counts the signature checks.
 */
class ChainLedgerTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private static final Hash HOSTILE = Sha256.plain(Bytes.utf8("hostile"));

  private record Question(PublicKey key, Bytes message, Signature signature) {}

  private final Map<Question, Integer> checked = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Boolean> mayCheck = CompletableFuture.completedFuture(true);
  private volatile Runnable onClockRead = () -> {};
  private ProcessorDemand demand;
  private LevelBlockStore store;
  private ChainHead head;
  private TestProbe<ChainLedger.Notification> pair;
  private TestProbe<ChainLedger.Answer> agreement;
  private TestProbe<Mempool.Gathered> gathered;
  private ActorRef<Mempool.Command> mempool;
  private ActorRef<TransactionRelay.Command> relay;
  private ActorRef<ChainLedger.Command> ledger;

  @BeforeEach
  void open() {
    actors = new ActorSystemRun(home);
    pair = actors.probe();
    agreement = actors.probe();
    gathered = actors.probe();
    SignatureVerifier counting =
        (key, message, signature) -> {
          checked.merge(new Question(key, message, signature), 1, Integer::sum);
          mayCheck.join();
          return TestChains.VERIFIER.verify(key, message, signature);
        };
    NodeEnvironment node =
        new NodeEnvironment(
            new FileDisk(),
            new HomeLayout(home),
            new VerifiedSignatures(counting),
            Optional.of(Actors.pair(1)),
            Pairs.pins(PAIR));
    ChainEnvironment environment =
        new ChainEnvironment(
            node, Pairs.settings(Actors.v(1), 100, this::readClock, System::nanoTime));
    demand = node.processorDemand();
    ChainOrigin origin = GenesisGenerator.origin(PAIR.alpha());
    store = openBlockStore();
    store.initialize(origin);
    head = ChainHead.genesis(origin);
    mempool = actors.kit.spawn(Mempool.create(environment, Duration.ofMillis(400), actors::after));

    relay = actors.kit.spawn(TransactionRelay.create(head.chain(), mempool, node));
    ledger =
        actors.kit.spawn(
            ChainLedger.create(
                environment,
                new StoredChain(PAIR.alpha(), head, store, new StoredAlphaView(origin, store)),
                pair.getRef()));
    advanced();
  }

  private void advanced() {
    ChainLedger.Notification next = pair.receiveMessage();
    ChainLedger.Advanced advanced = (ChainLedger.Advanced) next;
    head = advanced.view().head();
    mempool.tell(new Mempool.Advanced(head.state(), advanced.next(), advanced.included()));
  }

  private SignedTransaction pay(long sequence) {
    return TestChains.sign(head.chain(), Actors.pair(2), sequence, TestChains.pay(Actors.v(3), 1));
  }

  private List<SignedTransaction> candidates() {
    mempool.tell(new Mempool.Gather(head.nextHeight(), 1, false, gathered.getRef()));
    return gathered.receiveMessage().candidates();
  }

  private ChainLedger.Built build() {
    ledger.tell(new ChainLedger.Build(head.nextHeight(), 0, candidates(), agreement.getRef()));
    return agreement.expectMessageClass(ChainLedger.Built.class);
  }

  private ChainLedger.Validated judge(Hash id, Bytes body) {
    ledger.tell(judging(head.nextHeight(), id, body));
    return agreement.expectMessageClass(ChainLedger.Validated.class);
  }

  private ChainLedger.Decided decided(ChainLedger.Built built) {
    return new ChainLedger.Decided(
        built.body(),
        TestChains.commit(
            head.chain(),
            built.height(),
            0,
            built.block().hash(),
            head.committee().keys().subList(0, 3)));
  }

  private void decide(ChainLedger.Built built) {
    ledger.tell(decided(built));
    advanced();
  }

  @Test
  void noSignatureIsCheckedTwiceFromGossipToTheDisk() {
    FakePeer one = peer("one");
    FakePeer other = peer("other");
    for (int round = 0; round < 3; round++) {
      long first = round * 20L;
      TransactionGossip gossip =
          new TransactionGossip(LongStream.range(first, first + 20).mapToObj(this::pay).toList());
      one.says(gossip);
      other.says(gossip);
      gathered.awaitAssert(ActorSystemRun.PATIENCE, () -> assertThat(candidates()).hasSize(20));
      ChainLedger.Built built = build();
      assertThat(judge(built.block().hash(), built.body()).refusal()).isEmpty();
      assertThat(judge(built.block().hash(), built.body()).refusal())
          .as("in another round")
          .isEmpty();
      decide(built);
    }
    assertThat(store.height()).isEqualTo(3);
    assertThat(checked).hasSize(60).allSatisfy((question, times) -> assertThat(times).isOne());
  }

  private FakePeer peer(String name) {
    return new FakePeer(actors, name, event -> relay.tell(new TransactionRelay.Event(event)))
        .connects();
  }

  @Test
  void aLargeBlockOfTransfersThatNobodyHasSeenKeepsNoOtherBlockWaiting() {
    Block large =
        foreignBlock(0, LongStream.range(0, 3 * ProposedBlock.STEP).mapToObj(this::pay).toList());
    mayCheck = new CompletableFuture<>();
    ledger.tell(judging(head.nextHeight(), large.hash(), large.canonical()));
    ledger.tell(new ChainLedger.Build(head.nextHeight(), 1, List.of(), agreement.getRef()));
    mayCheck.complete(true);

    agreement.expectMessageClass(ChainLedger.Built.class);
    ChainLedger.Validated validated = agreement.expectMessageClass(ChainLedger.Validated.class);
    assertThat(validated.id()).isEqualTo(large.hash());
    assertThat(validated.refusal()).isEmpty();
    assertThat(checked).hasSize(3 * ProposedBlock.STEP);
  }

  @Test
  void givesUpTheOldestOfThreeBlocksThatAreBeingVerified() {
    List<Hash> ids = new ArrayList<>();
    mayCheck = new CompletableFuture<>();
    for (int i = 1; i <= 3; i++) {
      Block block =
          foreignBlock(0, LongStream.range(0, ProposedBlock.STEP + i).mapToObj(this::pay).toList());
      ids.add(block.hash());
      ledger.tell(judging(head.nextHeight(), block.hash(), block.canonical()));
    }
    mayCheck.complete(true);
    for (Hash id : ids.subList(1, 3)) {
      assertThat(agreement.expectMessageClass(ChainLedger.Validated.class).id()).isEqualTo(id);
    }
  }

  /** A rebuilt block mixes verified transactions with gossip that nobody has checked yet. */
  @Test
  void refusesARebuiltBlockWithAForgedTransfer() {
    SignatureVerifier credulous = (key, message, signature) -> true;
    SignedTransaction forged = new SignedTransaction(pay(1).transaction(), pay(0).signature());
    StoredAlphaView view = new StoredAlphaView(GenesisGenerator.origin(PAIR.alpha()), store);
    Block block =
        ((BuiltBlock.Built)
                BlockBuilder.build(head, view, Actors.v(2), 0, List.of(pay(0), forged), credulous))
            .block();

    var whole = (ChainLedger.Validate) judging(head.nextHeight(), block.hash(), block.canonical());
    ledger.tell(new ChainLedger.Validate(whole.candidate(), Optional.of(block), whole.replyTo()));

    assertThat(agreement.expectMessageClass(ChainLedger.Validated.class).refusal()).isPresent();
  }

  @Test
  void aBlockWithAWrongHeaderCostsNoSignatureCheck() {
    Block stale = foreignBlock(0, List.of(pay(0), pay(1)));
    decide(build());
    checked.clear();
    assertThat(judge(stale.hash(), stale.canonical()).refusal()).isPresent();
    assertThat(checked).isEmpty();
  }

  @Test
  void rejectsMalformedBlocksAndIgnoresOtherHeights() {
    assertThat(judge(head.hash(), Bytes.utf8("no block")).refusal()).isPresent();
    ChainLedger.Built built = build();
    decide(built);
    ledger.tell(judging(1, built.block().hash(), built.body()));
    assertThat(judge(built.block().hash(), built.body()).refusal())
        .as("the old block at the next height")
        .isPresent();
    assertThat(store.height()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void eachBlockIsStoredOnceInWhateverOrderMessagesCome(long seed) {
    List<CertifiedBlock> blocks = Pairs.chains(PAIR).alphaBlocks;
    TestProbe<ChainLedger.Taken> taken = actors.probe();
    List<ChainLedger.Command> commands = new ArrayList<>();
    for (CertifiedBlock certified : blocks) {
      Block block = certified.block();
      long height = block.height();
      Collections.addAll(
          commands,
          judging(height, block.hash(), block.canonical()),
          judging(height, block.hash(), block.canonical()),
          judging(height, HOSTILE, Bytes.utf8("no block")),
          judging(height, HOSTILE, shortened(block.canonical())),
          new ChainLedger.Build(height, 0, List.of(pay(9)), agreement.getRef()),
          new ChainLedger.Decided(block.canonical(), certified.certificate()),
          new ChainLedger.Decided(block.canonical(), certified.certificate()),
          new ChainLedger.Take(BlockBatch.of(certified), taken.getRef()),
          new ChainLedger.AlphaAdvanced());
    }
    Collections.shuffle(commands, new Random(seed));
    blocks.forEach(
        block -> commands.add(new ChainLedger.Take(BlockBatch.of(block), taken.getRef())));
    commands.forEach(ledger::tell);

    for (CertifiedBlock block : blocks) {
      advanced();
      assertThat(head.hash()).isEqualTo(block.block().hash());
    }
    taken.receiveSeveralMessages(2 * blocks.size());
    pair.expectNoMessage(ActorSystemRun.SILENCE);
    assertThat(store.height()).isEqualTo(blocks.size());
    allAnswers()
        .forEach(
            validated ->
                assertThat(validated.refusal().isPresent()).isEqualTo(validated.id() == HOSTILE));
  }

  private ChainLedger.Command judging(long height, Hash id, Bytes body) {
    return new ChainLedger.Validate(
        new Candidate(height, id, body, true), Optional.empty(), agreement.getRef());
  }

  private static Bytes shortened(Bytes body) {
    return body.slice(0, body.length() - 1);
  }

  /** Returns all validation results so far, using one more request as a barrier. */
  private List<ChainLedger.Validated> allAnswers() {
    Hash last = head.hash();
    ledger.tell(judging(head.nextHeight(), last, Bytes.EMPTY));
    List<ChainLedger.Validated> all = new ArrayList<>();
    while (true) {
      if (agreement.receiveMessage() instanceof ChainLedger.Validated validated) {
        if (validated.height() > store.height()) {
          return all;
        }
        all.add(validated);
      }
    }
  }

  /** Returns the next block as validator 2 would propose it. */
  private Block foreignBlock(long timeMillis, List<SignedTransaction> transactions) {
    StoredAlphaView view = new StoredAlphaView(GenesisGenerator.origin(PAIR.alpha()), store);
    BuiltBlock built =
        BlockBuilder.build(head, view, Actors.v(2), timeMillis, transactions, TestChains.VERIFIER);
    return ((BuiltBlock.Built) built).block();
  }

  @Test
  void theSharesOfClientsApplyWhileTheLedgerWorks() {
    CompletableFuture<Long> price = new CompletableFuture<>();
    onClockRead = () -> price.complete(demand.budgetCostNanos(1, 0.25));
    ledger.tell(new ChainLedger.Build(1, 0, List.of(), agreement.getRef()));
    assertThat(price).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(4L);
  }

  private Instant readClock() {
    onClockRead.run();
    return Instant.now();
  }
}
