package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.block.SharedBlocks;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Begins and ends terms on one pair, with real engines, stores and signing states. */
@Tag("slow")
class PairTermTest extends ActorSystemTest {
  private static final GenesisPair SOLE = Pairs.testnet(1);

  private final Map<ChainKind, ChainPair.Advanced> status = new ConcurrentHashMap<>();
  private final List<Object> news = new CopyOnWriteArrayList<>();
  private final List<Stop> failures = new CopyOnWriteArrayList<>();
  private final Shared shared = new Shared();
  private final AtomicLong nanos = new AtomicLong();

  private final AtomicInteger diskCalls = new AtomicInteger();

  /** The term's disk fails after the first call for which this holds. */
  private volatile BiPredicate<String, Path> fails = (operation, path) -> false;

  private NodeEnvironment machine;
  private NodeEnvironment holder;
  private ActorRef<Object> listener;
  private ActorRef<ChainPair.Command> pair;

  private static final class Shared implements SharedBlocks {
    final Map<String, CommittedBlock> blocks = new ConcurrentHashMap<>();
    volatile boolean isLost;

    @Override
    public void share(ChainId chain, BlockBatch batch) {
      if (isLost) {
        throw new IllegalStateException("the seat is lost");
      }
      batch.toCommittedBlocks().forEach(one -> blocks.put(chain + " " + one.block().height(), one));
    }

    @Override
    public Optional<CommittedBlock> block(ChainId chain, long height) {
      return Optional.ofNullable(blocks.get(chain + " " + height));
    }
  }

  private void open(GenesisPair genesis) throws IOException {
    actors = new ActorSystemRun(home);
    for (ChainKind kind : ChainKind.values()) {
      Pairs.signState(home, genesis.id().chain(kind)).createIfAbsent();
    }
    Optional<Signer> key = Optional.of(Actors.pair(1));
    machine =
        Pairs.machine(Files.createDirectories(home.resolve("follower")), Pairs.pins(genesis), key);
    Disk disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> diskCalls.incrementAndGet(),
            (operation, path) -> {
              if (fails.test(operation, path)) {
                throw new IllegalStateException("the seat is lost");
              }
            });
    holder =
        new NodeEnvironment(disk, new HomeLayout(home), TestChains.VERIFIER, key, machine.pins());
    listener = actors.kit.spawn(Behaviors.receiveMessage(this::record));
    var settings = Pairs.settings(Actors.v(9), 100, InstantSource.system(), nanos::get);
    pair =
        actors.kit.spawn(
            ChainPair.create(
                genesis,
                Pairs.staying(genesis),
                new ChainEnvironment(machine, settings),
                new PairWiring(listener.narrow(), listener.narrow(), new OpenRelays())));
    pair.tell(new ChainPair.StartDelta());
    until(() -> status.size() == 2);
  }

  private Behavior<Object> record(Object message) {
    news.add(message);
    if (message instanceof ChainPair.Advanced now) {
      status.put(now.kind(), now);
    }
    return Behaviors.same();
  }

  private void until(BooleanSupplier condition) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(ActorSystemRun.PATIENCE)
        .until(
            () -> {
              if (!condition.getAsBoolean()) {
                actors.time.timePasses(Duration.ofMillis(200));
              }
              return condition.getAsBoolean();
            });
  }

  private void untilTold(Class<?> type) {
    until(() -> news.stream().anyMatch(type::isInstance));
  }

  private ChainPair.Advanced status(ChainKind kind) {
    return Objects.requireNonNull(status.get(kind));
  }

  private long height() {
    return status(ChainKind.ALPHA).view().height();
  }

  private void untilAlphaGrows() {
    long before = height();
    until(() -> height() > before + 1);
  }

  private Term hold(boolean withDelta) {
    return attach(Terms.of(holder, Optional.of(shared), failures::add), withDelta);
  }

  private Term attach(Term term, boolean withDelta) {
    var links =
        new ValidatorWiring(
            Map.of(), (snapshot, to) -> listener.tell(snapshot), Optional.of(listener.narrow()));
    pair.tell(new ChainPair.Attach(term, links, withDelta));
    return term;
  }

  private void detach() {
    pair.tell(new ChainPair.Detach(listener.narrow()));
    untilTold(Done.class);
    news.clear();
  }

  private void holdUntil(BiPredicate<String, Path> failing) {
    fails = failing;
    hold(false);
    until(() -> !failures.isEmpty());
    detach();
    assertThat(failures).allMatch(why -> why.reason().contains("the seat is lost"));
    failures.clear();
    fails = (operation, path) -> false;
  }

  /** Each term ends with its first signature, until the validator is locked on a block. */
  @Test
  void theNextTermDecidesTheBlockOnWhichTheLastWasLocked() throws Exception {
    open(SOLE);
    holdUntil((operation, path) -> true);
    Optional<Hash> locked = Optional.empty();
    while (locked.isEmpty()) {
      holdUntil(
          (operation, path) -> operation.equals("write") && path.toString().endsWith(".state"));
      SignRecord signed =
          Pairs.signState(home, SOLE.id().chain(ChainKind.ALPHA)).load().orElseThrow();
      if (signed.last().orElseThrow() instanceof OwnMessage.OfVote(SignedVote own)
          && own.vote().type() == VoteType.PRECOMMIT) {
        locked = own.vote().value();
      }
    }
    assertThat(height()).isZero();
    hold(true);
    untilAlphaGrows();
    assertThat(status(ChainKind.ALPHA).view().hash(1)).isEqualTo(locked);
    assertThat(failures).isEmpty();
  }

  @Test
  void nothingOfATermOutlivesIt() throws Exception {
    open(SOLE);
    detach();
    var term = new WeakReference<>(hold(true));
    untilAlphaGrows();
    detach();
    int calls = diskCalls.get();

    pair.tell(
        new ChainPair.Submit(
            ChainKind.ALPHA, TestChains.pay(Actors.v(3), 1), Optional.of(listener.narrow())));
    untilTold(CommandResult.Refused.class);
    until(() -> status(ChainKind.ALPHA).activity() == Activity.FOLLOWING);
    until(
        () -> {
          System.gc();
          return term.get() == null;
        });

    assertThat(diskCalls).hasValue(calls);
    assertThat(news)
        .doesNotHaveAnyElementsOfTypes(UpgradeProtocol.Command.class, GovernanceSnapshot.class);
  }

  @Test
  void anOpenDeltaSignsOnlyOnceItIsGranted() throws Exception {
    open(SOLE);
    Term term = hold(false);
    until(() -> height() > SOLE.delta().header().deltaMinAlphaBlocks() + 2);
    assertThat(status(ChainKind.DELTA).view().height()).isZero();
    assertThat(status(ChainKind.DELTA).isAttached()).isFalse();
    attach(term, true);
    until(() -> status(ChainKind.DELTA).view().height() > 0);
  }

  @Test
  void aBlockThatCannotBeSharedIsStoredAndTheNextTermSharesIt() throws Exception {
    open(SOLE);
    shared.isLost = true;
    hold(false);
    until(() -> height() > 0);
    assertThat(failures).hasSize(1);
    assertThat(status(ChainKind.ALPHA).isAttached()).isFalse();
    detach();
    shared.isLost = false;
    hold(false);
    untilAlphaGrows();
    assertThat(shared.block(SOLE.id().chain(ChainKind.ALPHA), 1)).isPresent();
  }

  private static long split(ChainKind kind) {
    return kind == ChainKind.ALPHA ? SplitChains.ACTIVATION : SplitChains.CLOSED_DELTA.height();
  }

  /** Opens an empty pair whose blocks up to the splits are shared. */
  private void openBehind() throws IOException {
    open(SplitChains.PAIR);
    for (ChainKind kind : ChainKind.values()) {
      BlockStore blocks = SplitChains.CHAINS.inMemory(kind);
      for (long height = 1; height <= split(kind); height++) {
        shared.share(
            SplitChains.PAIR.id().chain(kind),
            BlockBatch.of(blocks.certifiedBlock(height).orElseThrow()));
      }
    }
  }

  @Test
  void aHolderCatchesUpBeforeItReportsAndComparesItsOwnVotes() throws Exception {
    openBehind();
    hold(false);
    until(
        () ->
            !failures.isEmpty()
                && status(ChainKind.ALPHA).view().height() == SplitChains.ACTIVATION);
    untilTold(UpgradeProtocol.ChainAdvanced.class);
    assertThat(failures.getFirst().exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(news).filteredOn(GovernanceSnapshot.class::isInstance).hasSize(1);
    assertThat(stateOf(ChainKind.ALPHA).load().orElseThrow().last()).isEmpty();
  }

  private FileSignState stateOf(ChainKind kind) {
    return Pairs.signState(home, SplitChains.PAIR.id().chain(kind));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHolderWritesTheMarksThatAKeylessTermHasOnlyConfirmed(boolean rests) throws Exception {
    openBehind();
    pair.tell(new ChainPair.LeaveAlpha(SplitChains.ACTIVATION));
    attach(Terms.of(machine.withKeys(Optional.empty()), Optional.of(shared), failures::add), true);
    untilTold(UpgradeProtocol.DeltaClosed.class);
    if (rests) {
      nanos.addAndGet(PairState.IDLE_AFTER.toNanos());
      pair.tell(new ChainPair.Moved(Pairs.staying(Pairs.successor(SplitChains.PAIR, 3, 1))));
      untilTold(Peers.Rest.class);
    }
    detach();
    for (ChainKind kind : ChainKind.values()) {
      assertThat(stateOf(kind).load().orElseThrow().lastHeight()).isEmpty();
      stateOf(kind).update(record -> record.covering(split(kind)));
    }

    hold(true);

    untilTold(UpgradeProtocol.DeltaClosed.class);
    for (ChainKind kind : ChainKind.values()) {
      assertThat(stateOf(kind).load().orElseThrow().lastHeight()).contains(split(kind));
    }
    untilTold(ChainPair.AlphaLastHeightStored.class);
    untilTold(GovernanceSnapshot.class);
    assertThat(failures).isEmpty();
  }
}
