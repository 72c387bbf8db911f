package org.alphadelta.node.root;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.protocol.ledger.InheritingChains.ALPHA_ACCOUNTS;
import static org.alphadelta.protocol.ledger.InheritingChains.ALPHA_PROOF;
import static org.alphadelta.protocol.ledger.InheritingChains.DELTA_PROOF;
import static org.alphadelta.protocol.ledger.InheritingChains.TARGET;
import static org.alphadelta.protocol.ledger.SplitChains.ACTIVATION;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.health.AwaitedAccounts.Stage;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test plays the node, its source chains and the genesis fetcher. */
@Tag("slow")
class StateMigratorTest extends ActorSystemTest {
  private final Map<ChainKind, LevelBlockStore> stores = new EnumMap<>(ChainKind.class);
  private final Map<ChainKind, ChainHead> heads = new EnumMap<>(ChainKind.class);
  private final AtomicBoolean full = new AtomicBoolean();
  private Pins pins = Pairs.pins(PAIR);
  private TestProbe<StateMigrator.Progress> node;
  private TestProbe<GenesisFetcher.Command> fetcher;
  private ActorRef<StateMigrator.Command> migrator;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    node = actors.probe();
    fetcher = actors.probe();
  }

  @AfterEach
  void closeStores() {
    stores.values().forEach(LevelBlockStore::close);
  }

  private void start(long keptBlocks) {
    Disk disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (full.get()
                  && path.startsWith(layout().chain(TARGET.id(), ALPHA))
                  && operation.toString().equalsIgnoreCase("mkdirs")) {
                throw new DiskFailure("create", path, new IOException("No space left on device"));
              }
            });
    ChainEnvironment environment =
        new ChainEnvironment(
            new NodeEnvironment(disk, layout(), TestChains.VERIFIER, Optional.empty(), pins),
            Records.with(
                Pairs.settings(Actors.v(1)), "retention", Retention.of(10, keptBlocks, 0)));
    migrator =
        actors.kit.spawn(
            StateMigrator.create(
                new StateMigrator.Task(TARGET, true, environment),
                new StateMigrator.Links(node.getRef(), fetcher.getRef())));
  }

  private HomeLayout layout() {
    return new HomeLayout(home);
  }

  /** Executes a source chain up to a height, and reports its new head. */
  private void advance(ChainKind kind, long height) {
    LevelBlockStore store =
        stores.computeIfAbsent(kind, any -> LevelBlockStore.open(layout().blocks(PAIR.id(), kind)));
    ChainHead head =
        heads.computeIfAbsent(
            kind,
            any -> ChainHead.genesis(store.initialize(GenesisGenerator.origin(PAIR.of(kind)))));
    List<CertifiedBlock> blocks = kind == ALPHA ? CHAINS.alphaBlocks : CHAINS.deltaBlocks;
    for (CertifiedBlock block : blocks.subList((int) head.height(), (int) height)) {
      head =
          ((LedgerStep.Applied) Ledger.apply(head, block, CHAINS.view, TestChains.VERIFIER))
              .storeIn(store);
    }
    heads.put(kind, head);
    migrator.tell(
        new StateMigrator.SourceAdvanced(
            new ChainLedger.View(PAIR.of(kind), head, store, List.of())));
  }

  private void awaits(ChainKind kind, Stage stage) {
    ActorSystemRun.awaitMessage(
        node,
        now ->
            now.awaited()
                .filter(one -> one.chain().kind() == kind && one.stage() == stage)
                .isPresent());
  }

  private void tick(int ticks) {
    for (int i = 0; i < ticks; i++) {
      actors.time.timePasses(StateMigrator.TICK);
    }
  }

  private boolean isReady(ChainKind kind) {
    return new InheritedStores(new FileDisk(), layout()).hasFinishedStore(TARGET.id(), kind);
  }

  private Optional<Inheritance> inherited(ChainKind kind) {
    try (LevelBlockStore store = LevelBlockStore.open(layout().blocks(TARGET.id(), kind))) {
      return store.inheritance();
    }
  }

  @Test
  void takesTheAccountsOfTheActivationBlockAndOfTheClosingBlockAndNoOthers() {
    start(0);
    advance(ALPHA, ACTIVATION - 1);
    advance(DELTA, 1);
    awaits(ALPHA, Stage.SOURCE);
    assertThat(isReady(ALPHA)).isFalse();

    advance(ALPHA, ACTIVATION + 1);
    awaits(DELTA, Stage.SOURCE);
    assertThat(inherited(ALPHA)).contains(ALPHA_PROOF);
    assertThat(isReady(DELTA)).isFalse();

    advance(DELTA, CHAINS.delta.height());
    ActorSystemRun.awaitMessage(node, now -> now.awaited().isEmpty());
    assertThat(inherited(DELTA)).contains(DELTA_PROOF);
    fetcher.expectNoMessage(Duration.ZERO);
  }

  @Test
  void takesNoAccountsFromChainsBeforeThePinnedGeneration() {
    pins = Pins.of(TARGET);
    start(0);
    advance(ALPHA, ACTIVATION);
    for (int i = 0; i < 3; i++) {
      tick(1);
      assertThat(fetcher.expectMessageClass(GenesisFetcher.FindInheritance.class).kind())
          .isEqualTo(ALPHA);
    }
    assertThat(isReady(ALPHA)).isFalse();
  }

  @Test
  void asksPeersOnceTheSourceIsStuckAndAgainIfTheChunksAreLost() {
    start(0);
    advance(ALPHA, 1);
    tick(SourceProgress.STUCK_TICKS);
    GenesisFetcher.FindInheritance asked =
        fetcher.expectMessageClass(GenesisFetcher.FindInheritance.class);
    assertThat(asked.kind()).isEqualTo(ALPHA);

    asked.replyTo().tell(new GenesisFetcher.InheritanceFound(TARGET.id(), ALPHA_PROOF));
    awaits(ALPHA, Stage.COPY);
    tick(StateMigrator.RETRY_TICKS);
    awaits(ALPHA, Stage.PEERS);

    StateFiles files = new StateFiles(new FileDisk(), layout().state());
    files.write(StatePartitioner.divide(ALPHA_ACCOUNTS.leaves(), files::write));
    asked.replyTo().tell(new GenesisFetcher.InheritanceFound(TARGET.id(), ALPHA_PROOF));
    awaits(DELTA, Stage.PEERS);
    assertThat(inherited(ALPHA)).contains(ALPHA_PROOF);
  }

  /** The activation block of the fixture is years old. */
  @Test
  void aLateNodeThatPrunesBuildsNothingBeforeItHasLookedForASnapshot() {
    start(10);
    advance(ALPHA, ACTIVATION);
    awaits(ALPHA, Stage.SNAPSHOT);
    fetcher.expectMessage(new GenesisFetcher.FindState(TARGET));
    assertThat(isReady(ALPHA)).isFalse();

    migrator.tell(new StateMigrator.Searched());
    awaits(DELTA, Stage.SOURCE);
  }

  @Test
  void aFullDiskDelaysTheCopyAndDoesNotStopTheNode() {
    full.set(true);
    start(0);
    advance(ALPHA, ACTIVATION);
    awaits(ALPHA, Stage.COPY);
    advance(ALPHA, ACTIVATION + 1);
    awaits(ALPHA, Stage.COPY);
    assertThat(isReady(ALPHA)).isFalse();

    full.set(false);
    tick(StateMigrator.RETRY_TICKS);
    awaits(DELTA, Stage.PEERS);
  }
}
