package org.alphadelta.storage.chain;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.alphadelta.Records;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three of four validators leave at height 31, and their new Alpha inherits the accounts. */
@Tag("slow")
class InheritedStoresTest {
  private static final Retention SHORT = new Retention(1, 2, 0);
  private static final int ACTIVATION = 31;
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = inheriting(Pairs.successor(SOURCE, 3, 1));
  private static final Payload INVOICE = TestChains.payOnce(Actors.v(1), 1, "invoice");
  private static final TestChains OLD = source();
  private static final ChainHead SPLIT = OLD.alphaHeads.get(ACTIVATION);
  private static final StateTree ACCOUNTS = SPLIT.state().trees().getFirst();
  private static final Inheritance PROOF = proof();
  private static final TestChains NEW = target();

  private final FileDisk disk = new FileDisk();

  @TempDir private Path directory;

  private static GenesisPair inheriting(GenesisPair listed) {
    return GenesisGenerator.generatePair(
        listed.alpha().parameters().withInheritedAccounts(),
        listed.delta().parameters().withInheritedAccounts(),
        listed.alpha().header().predecessor());
  }

  private static TestChains source() {
    TestChains chains = Pairs.chains(SOURCE);
    Pairs.include(chains, 4, INVOICE);
    chains.upgrade(
        Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false),
        List.of(1, 2, 3));
    return paying(chains);
  }

  private static TestChains target() {
    return paying(
        new TestChains(
            List.of(
                GenesisGenerator.origin(TARGET.alpha(), ACCOUNTS),
                GenesisGenerator.origin(TARGET.delta(), ACCOUNTS))));
  }

  private static TestChains paying(TestChains chains) {
    for (int i = 0; i < 6; i++) {
      Pairs.include(chains, 4, TestChains.payOnce(Actors.v(1), 1, "after the split " + i));
    }
    return chains;
  }

  private static Inheritance proof() {
    CertifiedBlock block = OLD.alphaBlocks.get(ACTIVATION - 1);
    SplitProof split = SplitProof.of(block, SPLIT.committee(), SPLIT.state()).orElseThrow();
    return new Inheritance.FromSource(
        SOURCE.alpha().header(), SOURCE.committee(), split, Optional.empty(), List.of());
  }

  private HomeLayout home() {
    return new HomeLayout(directory);
  }

  private Path blocks() {
    return home().blocks(TARGET.id(), ALPHA);
  }

  private InheritedStores stores() {
    return new InheritedStores(disk, home());
  }

  private SnapshotFiles snapshots() {
    return new SnapshotFiles(disk, home());
  }

  private ChainOrigin origin(LevelBlockStore store) {
    return new ChainStart(store, snapshots()).openOrInitialize(TARGET.id(), TARGET.alpha());
  }

  /** Executes blocks on the stored state, as a node does, so that records are really replaced. */
  private static void execute(ChainOrigin origin, LevelBlockStore store, TestChains chains) {
    ChainHead head = ChainHead.restore(origin, store);
    for (CertifiedBlock block :
        chains.alphaBlocks.subList((int) head.height(), chains.alphaBlocks.size())) {
      LedgerStep step = Ledger.apply(head, block, chains.view, TestChains.VERIFIER);
      head = ((LedgerStep.Applied) step).storeIn(store);
    }
  }

  private static void assertInherited(StateTree tree) {
    assertThat(tree.leaves()).toIterable().hasSize(5).containsExactlyElementsOf(ACCOUNTS::leaves);
  }

  private void assertReady() {
    assertThat(stores().hasFinishedStore(TARGET.id(), ALPHA)).isTrue();
    assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(blocks())) {
      assertThat(origin(store).inheritedRoot()).contains(PROOF.root());
      assertThat(store.inheritance()).contains(PROOF);
      assertInvoiceIsPaid(ChainHead.restore(origin(store), store));
      assertInherited(store.inheritedAccounts().orElseThrow());
    }
  }

  private static void assertInvoiceIsPaid(ChainHead head) {
    var again = List.of(TestChains.sign(head, Actors.pair(4), INVOICE));
    assertThat(
            Execution.selectTransactions(
                    head.state(),
                    head.nextBlockContext(Optional.empty()),
                    again,
                    TestChains.VERIFIER)
                .refused()
                .values())
        .extracting(Rejection::code)
        .containsExactly("nonce-used");
  }

  private StateOutline writeChunks(StateTree tree) {
    StateFiles files = snapshots().trees();
    StateOutline outline = StatePartitioner.divide(tree.leaves(), files::write);
    files.write(outline);
    return outline;
  }

  private Path sourceBlocks() {
    return home().blocks(SOURCE.id(), ALPHA);
  }

  /**
   * Runs the remaining validator's chain past the split, and offers its accounts while its store is
   * open.
   */
  private void withSource(Consumer<SourceAccounts> use) {
    try (LevelBlockStore store = LevelBlockStore.open(sourceBlocks(), SHORT)) {
      execute(store.initialize(OLD.alpha.origin()), store, OLD);
      use.accept(
          new SourceAccounts(
              PROOF,
              store
                  .state(store.splitProof().orElseThrow().header().height())
                  .orElseThrow()
                  .trees()
                  .getFirst(),
              store));
    }
  }

  private void inherit() {
    withSource(source -> stores().createFromSource(TARGET, source));
  }

  @Test
  void pruningKeepsTheStateAfterTheSplit() {
    withSource(source -> assertInherited(source.tree()));
    assertThat(OpenState.collect(sourceBlocks())).doesNotContain(1L);

    try (LevelBlockStore store = LevelBlockStore.open(sourceBlocks(), SHORT)) {
      ChainState split =
          store.state(store.splitProof().orElseThrow().header().height()).orElseThrow();
      assertThat(split.governance()).isEqualTo(SPLIT.state().governance());
      assertInherited(split.trees().getFirst());
      assertThat(store.state(ACTIVATION - 1)).isEmpty();
      assertThat(store.state(ACTIVATION + 1)).isEmpty();
    }
    inherit();
    assertReady();
  }

  @Test
  void pruningKeepsTheInheritedAccountsAndBlockOneAndNothingElse() {
    inherit();
    long root;
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), SHORT)) {
      root = ((Stored) store.inheritedAccounts().orElseThrow().root()).number();
      assertThat(store.firstBlockInheritanceProof()).isEmpty();
      execute(origin(store), store, NEW);

      store.prune();
      assertThat(store.block(2)).isEmpty();
      assertThat(
              store.firstBlockInheritanceProof().orElseThrow().check(TARGET, TestChains.VERIFIER))
          .isEmpty();
    }
    // The first pages of both chains are garbage.
    assertThat(OpenState.collect(blocks())).contains(root).doesNotContain(1L, root + 1);
    inherit();

    assertReady();
    assertThat(StoredBlocks.readHeight(blocks())).isEqualTo(NEW.alpha.height());
  }

  @Test
  void theNewChainSharesThePageFilesAndOutlivesItsSource() throws IOException {
    inherit();

    Path table = TestFiles.first(new StoreFiles(sourceBlocks()).pages(), ".pages");
    assertThat(
            Files.isSameFile(table, new StoreFiles(blocks()).pages().resolve(table.getFileName())))
        .isTrue();
    FileTree source = new FileTree(disk, sourceBlocks());
    assertThat(source.bytes() - source.unsharedBytes()).isEqualTo(Files.size(table));
    assertThat(OpenState.collect(sourceBlocks())).isNotEmpty();
    source.delete();
    assertReady();
  }

  @Test
  void anotherVolumeGetsCopiesOfThePageFiles() throws IOException {
    Path memory = Path.of("/dev/shm");
    assumeTrue(
        Files.isWritable(memory) && !Volumes.shareMount(memory, directory), "needs /dev/shm");
    Path volume = Files.createTempDirectory(memory, "adn");
    try {
      disk.mkdirs(home().chain(TARGET.id(), ALPHA));
      Files.createSymbolicLink(blocks(), volume);
      withSource(source -> assertInherited(source.tree()));

      inherit();

      assertReady();
      assertThat(blocks()).isSymbolicLink();
    } finally {
      Directories.delete(volume);
    }
  }

  @Test
  void isCompletedAfterACrashAtAnyStep() {
    withSource(
        source -> {
          boolean crashed = true;
          for (int steps = 0; crashed; steps++) {
            AtomicInteger left = new AtomicInteger(steps);
            Disk crashing =
                InterceptedDisk.of(
                    disk,
                    (operation, path) -> {
                      if (left.getAndDecrement() == 0) {
                        throw new CancellationException();
                      }
                    });
            crashed =
                catchThrowable(
                        () ->
                            new InheritedStores(crashing, home()).createFromSource(TARGET, source))
                    instanceof CancellationException;

            assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).isEmpty();
            stores().createFromSource(TARGET, source);
            assertReady();
            new FileTree(disk, blocks()).delete();
          }
        });
  }

  @Test
  void anInheritedStoreDoesNotMeanThatDeltaWasStarted() {
    disk.mkdirs(home().blocks(TARGET.id(), ChainKind.DELTA));
    assertThat(stores().deltaWasStarted(TARGET)).isFalse();

    disk.mkdirs(home().consensusLog(TARGET.id(), ChainKind.DELTA));
    assertThat(stores().deltaWasStarted(TARGET)).isTrue();
  }

  @Test
  void refusesAccountsOfAnotherHeight() {
    withSource(
        source -> {
          SourceAccounts later = Records.with(source, "tree", OLD.alpha.state().trees().getFirst());
          assertThatThrownBy(() -> stores().createFromSource(TARGET, later))
              .isInstanceOf(IllegalArgumentException.class);
        });
    assertThat(blocks()).doesNotExist();
  }

  @Test
  void aMissingChunkLeavesNoReadyStore() {
    writeChunks(ACCOUNTS).parts().forEach(snapshots().trees()::deleteChunk);

    assertThatThrownBy(() -> stores().createFromChunks(TARGET, PROOF))
        .isInstanceOf(StoreDamage.class);
    assertThat(stores().hasFinishedStore(TARGET.id(), ALPHA)).isFalse();

    writeChunks(ACCOUNTS);
    stores().createFromChunks(TARGET, PROOF);
    assertReady();
  }

  @Test
  void noStoreIsBuiltOnANearlyFullDisk() {
    InheritedStores cramped = new InheritedStores(disk, home(), Integer.MAX_VALUE);

    assertThatThrownBy(() -> withSource(source -> cramped.createFromSource(TARGET, source)))
        .isInstanceOfSatisfying(
            DiskFailure.class,
            full -> assertThat(full.operation()).isEqualTo(InheritedStores.FINDING_ROOM));

    assertThat(stores().hasFinishedStore(TARGET.id(), ALPHA)).isFalse();
  }

  @Test
  void aStoreCanBeginFromALaterSnapshotInsteadOfAnUnfinishedOne() throws IOException {
    inherit();
    Files.createFile(blocks().resolve(StoreFiles.UNFINISHED));
    stores().clearUnfinishedAndShareAccounts(TARGET, ALPHA, Optional.empty());
    ChainState state = NEW.alphaHeads.get(2).state();
    state.trees().forEach(this::writeChunks);
    StateSnapshot snapshot =
        StateSnapshot.of(
            NEW.alphaBlocks.get(1), state, Optional.empty(), NEW.alphaHeads.get(2).ancestors());
    snapshots().saveDownloaded(TARGET.id(), new PairSnapshot(snapshot, snapshot));
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), SHORT)) {
      execute(origin(store), store, NEW);
    }
    assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), SHORT)) {
      assertThat(ChainHead.restore(origin(store), store).hash()).isEqualTo(NEW.alpha.hash());
      assertThat(origin(store).inheritedRoot()).isEmpty();
      assertThat(store.inheritedAccounts()).isEmpty();
      assertThat(store.firstBlockInheritanceProof()).isEmpty();
    }
  }
}
