package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot is due every ten heights, and twenty blocks are kept. */
class SnapshotWriterTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);
  private final SimStore alpha = new SimStore();
  private final SimStore delta = new SimStore();
  private SnapshotFiles files;
  private Upkeep upkeep;
  private final SnapshotWriter.Alarm alarm = new SnapshotWriter.Alarm();
  private ActorRef<SnapshotWriter.Command> writer;

  @BeforeEach
  void open() {
    actors = new ActorSystemRun(home);
    files = new SnapshotFiles(new FileDisk(), new HomeLayout(home));
    startWriter(10);
    chains.storeAlpha(alpha);
    delta.initialize(chains.delta.origin());
  }

  private void startWriter(int interval) {
    Retention retention = new Retention(1_000, 20, interval);
    ChainSettings settings = Records.with(Pairs.settings(Actors.v(1)), "retention", retention);
    ChainEnvironment environment = new ChainEnvironment(Pairs.observer(home, PAIR), settings);
    upkeep = environment.node().upkeep();
    writer = actors.kit.spawn(SnapshotWriter.create(PAIR.id(), environment, alarm));
  }

  private void alphaAdvanced() {
    alphaAdvanced(alpha);
  }

  private void alphaAdvanced(SimStore store) {
    writer.tell(
        new SnapshotWriter.Advanced(
            ChainKind.ALPHA, new ChainLedger.View(PAIR.alpha(), chains.alpha, store, List.of())));
  }

  private void deltaAdvances(int blocks) {
    for (int i = 0; i < blocks; i++) {
      deltaAdvanced(chains.deltaBlock());
    }
  }

  private void deltaAdvanced(CertifiedBlock block) {
    delta.append(block, chains.delta.committee(), chains.delta.state());
    writer.tell(
        new SnapshotWriter.Advanced(
            ChainKind.DELTA, new ChainLedger.View(PAIR.delta(), chains.delta, delta, List.of())));
  }

  @Test
  void needsRoutineBlocksOnlyWhileASnapshotIsDue() {
    ChainViews views = new ChainViews();
    Runnable update =
        () ->
            views.storeAndRetryWaitingRequests(
                ChainKind.ALPHA,
                new ChainLedger.View(PAIR.alpha(), chains.alpha, alpha, List.of()),
                actors.kit.system().ignoreRef());
    chains.alphaTo(9);
    update.run();
    alphaAdvanced();
    await().until(() -> !alarm.isDue(views));

    chains.alphaTo(10);
    chains.storeAlpha(alpha);
    alphaAdvanced();
    await().until(() -> alarm.isDue(views));

    deltaAdvances(1);
    await().until(() -> !alarm.isDue(views));
    chains.alphaTo(20);
    update.run();
    assertThat(alarm.isDue(views)).isTrue();
  }

  private void pay() {
    Pairs.include(chains, 1, TestChains.pay(Actors.v(2), 1));
  }

  /** Otherwise the Delta blocks after the newest snapshot could be pruned everywhere. */
  @Test
  void deltaMayMakeManyBlocksToOneOfAlpha() {
    alphaAdvanced();
    deltaAdvances(10);
    await().atMost(ActorSystemRun.PATIENCE).until(() -> files.offered(PAIR.id()).isPresent());
  }

  @Test
  void aSnapshotAtEveryHeightIsWrittenThoughDeltaIsAlwaysBehind() {
    startWriter(1);
    for (int i = 0; i < 3; i++) {
      CertifiedBlock behind = chains.deltaBlock();
      pay();
      SimStore own = new SimStore(); // the writer may be reading the last one
      chains.storeAlpha(own);
      alphaAdvanced(own);
      deltaAdvanced(behind);
    }
    await().atMost(ActorSystemRun.PATIENCE).until(() -> files.offered(PAIR.id()).isPresent());
  }

  /** A large state takes longer to write than some nodes keep their blocks. */
  @Test
  void keepsWritingSnapshotsAfterABlockWasPruned() {
    chains.alphaTo(10);
    alphaAdvanced(new SimStore());
    deltaAdvances(1);
    await().atMost(ActorSystemRun.PATIENCE).until(() -> failure().isPresent());

    chains.alphaTo(20);
    chains.storeAlpha(alpha);
    deltaAdvances(1);
    repeatUntil(() -> failure().isEmpty());
    assertThat(files.offered(PAIR.id())).isPresent();
  }

  private Optional<String> failure() {
    return upkeep.failures().stream()
        .filter(one -> one.task() == UpkeepTask.SNAPSHOT)
        .map(one -> one.reason().toString())
        .findAny();
  }

  /** Reports both heads again and again, because they are ignored during a snapshot. */
  private void repeatUntil(Callable<Boolean> done) {
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .until(
            () -> {
              alphaAdvanced();
              writer.tell(
                  new SnapshotWriter.Advanced(
                      ChainKind.DELTA,
                      new ChainLedger.View(PAIR.delta(), chains.delta, delta, List.of())));
              return done.call();
            });
  }

  /** A node that catches up or restarts does not see every height. */
  @Test
  void theStateAfterASkippedMultipleIsHeldUntilItsSnapshotIsOffered() {
    CompletableFuture<Boolean> offeredAtRelease = new CompletableFuture<>();
    SimStore holding =
        new SimStore() {
          @Override
          public Optional<Hold> protectStateFromPruning(long height) {
            return Optional.of(
                () -> offeredAtRelease.complete(files.offered(PAIR.id()).isPresent()));
          }
        };
    chains.alphaTo(13);
    chains.storeAlpha(holding);
    alphaAdvanced(holding);
    deltaAdvances(1);
    assertThat(offeredAtRelease).succeedsWithin(ActorSystemRun.PATIENCE).isEqualTo(true);
  }

  /** A joiner would download it, and then find no peer with the next block. */
  @Test
  void aSnapshotWhoseBlocksWerePrunedMeanwhileIsNotOffered() {
    SimStore pruning =
        new SimStore() {
          @Override
          public long prunedHeight() {
            return 11;
          }
        };
    chains.alphaTo(10);
    chains.storeAlpha(pruning);
    alphaAdvanced(pruning);
    deltaAdvances(1);
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .until(() -> failure().isPresent() || files.offered(PAIR.id()).isPresent());
    assertThat(files.offered(PAIR.id())).isEmpty();
  }

  /** Otherwise the shutdown would wait for the whole state to be written. */
  @Test
  void writesNoSnapshotDuringShutdown() {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    CoordinatedShutdown phases = CoordinatedShutdown.get(actors.kit.system());
    phases.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "the test", () -> ended);
    phases.runAll(CoordinatedShutdown.unknownReason());
    chains.alphaTo(10);
    chains.storeAlpha(alpha);
    alphaAdvanced();
    deltaAdvances(1);
    await().atMost(ActorSystemRun.PATIENCE).until(() -> failure().isPresent());
    assertThat(files.offered(PAIR.id())).isEmpty();
    ended.complete(Done.getInstance());
  }

  @Test
  void nextSnapshotDeletesTheLeftoversOfACrash() {
    deltaAdvances(1);
    pay(); // or Delta would have the same accounts
    StateTree accounts = chains.alpha.state().trees().getFirst();
    files.markUnfinished(
        PAIR.id(),
        new PairSnapshot(
            StateSnapshot.of(
                chains.alphaBlocks.getLast(),
                chains.alpha.state(),
                Optional.empty(),
                chains.alpha.ancestors()),
            StateSnapshot.of(
                chains.deltaBlocks.getLast(),
                chains.delta.state(),
                Optional.empty(),
                chains.delta.ancestors())));
    files.trees().write(StatePartitioner.divide(accounts.leaves(), files.trees()::write));
    pay();
    chains.alphaTo(10);
    chains.storeAlpha(alpha);
    alphaAdvanced();
    deltaAdvances(1);
    await().atMost(ActorSystemRun.PATIENCE).until(() -> files.offered(PAIR.id()).isPresent());
    assertThat(files.trees().readOutline(accounts.root().hash())).isEmpty();
  }
}
