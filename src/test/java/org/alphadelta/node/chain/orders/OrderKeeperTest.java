package org.alphadelta.node.chain.orders;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.OwnTransactions.Outcome;
import org.alphadelta.node.chain.mempool.OwnTransactions.Request;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.ChainDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the mempool. An order's amount names it. */
class OrderKeeperTest extends ActorSystemTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final ChainId ALPHA = SOURCE.id().chain(ChainKind.ALPHA);
  private static final Duration SWEEP = Duration.ofMillis(250);

  private final TestChains chains = Pairs.chains(SOURCE);
  private final AtomicLong nanos = new AtomicLong();
  private final Map<ChainId, LedgerView> views = new ConcurrentHashMap<>();
  private volatile ChainId running = ALPHA;
  private Optional<Mempool.Command> unanswered = Optional.empty();
  private ChainEnvironment environment;
  private OrderBook book;
  private TestProbe<Mempool.Command> mempool;
  private ActorRef<OrderKeeper.Command> keeper;

  @BeforeEach
  void start() {
    actors = new ActorSystemRun(home);
    mempool = actors.probe();
    environment =
        new ChainEnvironment(
            Pairs.serving(
                Pairs.machine(home, Pairs.pins(SOURCE), Optional.of(Actors.pair(1))), SOURCE.id()),
            Pairs.settings(Actors.v(1), 1_000, InstantSource.system(), nanos::get));
    book = new OrderBook(environment);
    store(SOURCE);
    addBlock();
    keeper = actors.kit.spawn(OrderKeeper.create(environment, new Chains(), book));
  }

  @Test
  void anOrderThatTheMempoolRefusesWaitsForTheNextBlock() {
    List.of(1, 2).forEach(this::place);

    assertThat(sweep(Map.of(1L, "insufficient-balance"))).containsExactly(1L, 2L);
    assertThat(sweep(Map.of())).containsExactly(2L);
    addBlock();
    assertThat(sweep(Map.of())).containsExactly(1L, 2L);
  }

  @Test
  void aFullMempoolIsOfferedNothingUntilTheNextBlock() {
    List.of(1, 2).forEach(this::place);

    assertThat(sweep(Map.of(1L, LedgerRejections.MEMPOOL_FULL))).containsExactly(1L);
    assertThat(sweep(Map.of())).isEmpty();
    addBlock();
    assertThat(sweep(Map.of())).containsExactly(1L, 2L);
  }

  @Test
  void anOrderThatTheSignerRefusesLetsTheOthersPassAndIsTriedLater() {
    List.of(1, 2).forEach(this::place);

    assertThat(sweep(Map.of(1L, SignerRefused.NEEDS_APPROVAL))).containsExactly(1L, 2L);
    addBlock();
    assertThat(sweep(Map.of())).containsExactly(2L);
    nanos.addAndGet(RefusedOrders.MAX_HOLD.toNanos());
    assertThat(sweep(Map.of())).containsExactly(1L, 2L);
  }

  @Test
  void neitherASiblingNorAnAbsentSignerHoldsAnOrderBack() {
    List.of(1, 2).forEach(this::place);

    assertThat(sweep(Map.of(1L, CommandResult.NOT_READY))).containsExactly(1L);
    assertThat(sweep(Map.of(1L, LedgerRejections.SEQUENCE_TAKEN))).containsExactly(1L, 2L);
    assertThat(sweep(Map.of())).containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderThatCannotCrossIsGivenUpOnlyIfTheOldChainHasNotPaidIt(boolean isPaid) {
    SignedTransaction order = place(1);
    if (isPaid) {
      addBlock(order);
    }
    run(Pairs.successor(SOURCE, 4, 1000));

    actors.time.timePasses(SWEEP);

    assertThat(
            mempool.awaitAssert(
                () -> {
                  Optional<TransactionFate> fate = book.findFate(order.id());
                  assertThat(fate.filter(TransactionFate.Pending.class::isInstance)).isEmpty();
                  return fate;
                }))
        .isEqualTo(
            isPaid
                ? Optional.empty()
                : Optional.of(new TransactionFate.Dropped(order.id(), DropReasons.CHAIN_LEFT)));
  }

  @Test
  void anOrderThatWasGivenUpStaysSoAfterATornRenewal() throws IOException {
    TransferPublic terms = TestChains.payOnce(Actors.v(2), 1, "order");
    var first = new KeptOrder(TestChains.sign(ALPHA, Actors.pair(1), 0, terms));
    var second = new KeptOrder(TestChains.sign(ALPHA, Actors.pair(1), 1, terms));
    actors.kit.stop(keeper);
    OrderBook crashed = reopenBook();
    crashed.put(first);
    crashed.put(second);
    crashed.close();
    Path file = environment.node().home().orders();
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 1));

    OrderBook next = reopenBook();
    assertThat(next.listOpen()).containsExactly(second);
    next.closeUnpaid(second, DropReasons.CHAIN_LEFT);
    next.close();

    OrderBook last = reopenBook();
    assertThat(last.listOpen()).isEmpty();
    assertThat(last.findFate(first.id()))
        .contains(new TransactionFate.SignedAgain(first.id(), second.id()));
  }

  private OrderBook reopenBook() {
    OrderBook reopened = new OrderBook(environment);
    reopened.restore();
    return reopened;
  }

  /** A command that names a sequence number has already computed the id that it will print. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAnOrderWithoutASequenceNumberIsRedirectedToTheNewChain(boolean hasSequence) {
    GenesisPair plain = Pairs.successor(SOURCE, 4, 1000);
    GenesisPair heir =
        GenesisGenerator.generatePair(
            inheriting(plain.alpha()),
            inheriting(plain.delta()),
            Optional.of(SOURCE.alpha().hash()));
    run(heir);

    Request request = submit(1, hasSequence ? Optional.of(0L) : Optional.empty(), actors.probe());

    assertThat(request.draft().genesis()).contains((hasSequence ? SOURCE : heir).alpha().hash());
  }

  private static GenesisParameters inheriting(Genesis genesis) {
    return Records.with(genesis.parameters(), "accounts", List.of()).withInheritedAccounts();
  }

  private void store(GenesisPair pair) {
    new ChainDirectory(environment.node().disk(), environment.node().home(), pair.id())
        .createIfAbsent(pair);
  }

  private void run(GenesisPair target) {
    store(target);
    running = target.id().chain(ChainKind.ALPHA);
  }

  private void addBlock(SignedTransaction... transactions) {
    chains.alphaBlock(transactions);
    views.put(ALPHA, new View(SOURCE.alpha(), chains.alpha));
  }

  private Request submit(long amount, Optional<Long> sequence, TestProbe<CommandResult> caller) {
    var draft =
        new Draft(
            Optional.of(ALPHA.genesis()),
            Optional.of(Actors.v(1)),
            sequence,
            TestChains.payOnce(Actors.v(2), amount, "order " + amount),
            true);
    keeper.tell(
        new OrderKeeper.Place(
            ChainKind.ALPHA, draft, RequestDeadline.after(ActorSystemRun.PATIENCE), caller.ref()));
    return mempool.expectMessageClass(Mempool.Sign.class).request();
  }

  private SignedTransaction place(int amount) {
    TestProbe<CommandResult> caller = actors.probe();
    SignedTransaction signed = answer(submit(amount, Optional.empty(), caller), Optional.empty());
    caller.expectMessage(new CommandResult.Accepted(signed.id()));
    // The timer starts after the reply, so this waits until the keeper has handled another message.
    keeper.tell(
        new OrderKeeper.Place(
            ChainKind.DELTA,
            Draft.of(signed.transaction().payload()),
            RequestDeadline.after(ActorSystemRun.PATIENCE),
            caller.ref()));
    caller.expectMessageClass(CommandResult.Refused.class);
    return signed;
  }

  private SignedTransaction answer(Request request, Optional<String> refusal) {
    SignedTransaction signed =
        TestChains.sign(chains.alpha, Actors.pair(1), request.draft().payload());
    boolean isUnsigned =
        refusal
            .filter(List.of(SignerRefused.NEEDS_APPROVAL, CommandResult.NOT_READY)::contains)
            .isPresent();
    CommandResult result =
        refusal
            .<CommandResult>map(code -> new CommandResult.Refused(Rejection.of(code, "No.")))
            .orElse(new CommandResult.Accepted(signed.id()));
    request
        .onEnd()
        .accept(new Outcome(result, isUnsigned ? Optional.empty() : Optional.of(signed)));
    return signed;
  }

  /**
   * Says that the mempool lacks all orders, and refuses some of them. Returns the orders that the
   * keeper submits until its next sweep, which is left unanswered.
   */
  private List<Long> sweep(Map<Long, String> refusals) {
    var question = (Mempool.FindMissing) unanswered.orElseGet(this::awaitNextRequest);
    question.replyTo().tell(new Mempool.Missing(question.transfers()));
    List<Long> submitted = new ArrayList<>();
    Mempool.Command next = awaitNextRequest();
    for (; next instanceof Mempool.Sign(Request request); next = awaitNextRequest()) {
      submitted.add(((TransferPublic) request.draft().payload()).amount());
      answer(request, Optional.ofNullable(refusals.get(submitted.getLast())));
    }
    unanswered = Optional.of(next);
    return submitted;
  }

  private Mempool.Command awaitNextRequest() {
    return mempool.awaitAssert(
        () -> {
          try {
            return mempool.receiveMessage(ActorSystemRun.SILENCE);
          } catch (AssertionError silent) {
            actors.time.timePasses(SWEEP);
            throw silent;
          }
        });
  }

  private final class Chains implements RunningChains {
    @Override
    public Optional<ChainId> findRunning(ChainKind kind) {
      return kind == ChainKind.ALPHA ? Optional.of(running) : Optional.empty();
    }

    @Override
    public Optional<LedgerView> findView(ChainId chain) {
      return Optional.ofNullable(views.get(chain));
    }

    @Override
    public Optional<LedgerView> findLastRun(ChainKind kind) {
      return findView(ALPHA);
    }

    @Override
    public Optional<ActorRef<Mempool.Command>> findMempool(ChainId chain) {
      return Optional.of(mempool.ref());
    }

    @Override
    public boolean isStaying(ChainKind kind) {
      return false;
    }
  }

  private record View(Genesis genesis, ChainHead head) implements LedgerView {
    @Override
    public long height() {
      return head.height();
    }

    @Override
    public Hash headHash() {
      return head.hash();
    }

    @Override
    public ChainState state() {
      return head.state();
    }

    @Override
    public Committee nextCommittee() {
      return head.committee();
    }

    @Override
    public Optional<CommittedBlock> block(long height) {
      return Optional.empty();
    }

    @Override
    public Optional<CommittedBlock> block(Hash hash) {
      return Optional.empty();
    }

    @Override
    public Optional<Long> heightOf(Hash transaction) {
      return Optional.empty();
    }

    @Override
    public Optional<Committee> committee(Hash hash) {
      return Optional.empty();
    }
  }
}
