package org.alphadelta.storage.chain.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the indexes through a real store and its copies. */
@Tag("slow")
class IndexedStoreTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final PublicKey OWNER = Actors.v(9);
  private static final TestChains CHAINS = paying();

  private static final Retention INDEXED = Retention.STANDARD.withAccountIndex(true);
  private static final Retention PRUNING = new Retention(1, 4, 0).withAccountIndex(true);

  @TempDir private Path directory;

  /** Every second block from 5 to 29 pays the owner. */
  private static TestChains paying() {
    TestChains chains = Pairs.chains(PAIR);
    while (chains.alpha.height() < 30) {
      Pairs.include(
          chains, 1, TestChains.pay(chains.alpha.height() % 2 == 0 ? OWNER : Actors.v(2), 1));
    }
    return chains;
  }

  private StoreFiles files() {
    return new StoreFiles(directory.resolve("blocks"));
  }

  private void run(Retention retention, int until) {
    try (LevelBlockStore store = LevelBlockStore.open(files().directory(), retention)) {
      append(store, until);
    }
  }

  private void append(LevelBlockStore store, int until) {
    ChainHead head =
        ChainHead.restore(
            new ChainStart(store, snapshots()).openOrInitialize(PAIR.id(), PAIR.alpha()), store);
    store.startIndexing();
    for (CertifiedBlock block : CHAINS.alphaBlocks.subList((int) head.height(), until)) {
      head =
          ((LedgerStep.Applied) Ledger.apply(head, block, CHAINS.view, TestChains.VERIFIER))
              .storeIn(store);
    }
    store.prune();
  }

  private SnapshotFiles snapshots() {
    return new SnapshotFiles(new FileDisk(), new HomeLayout(directory));
  }

  /** Returns the floor of the index by account. */
  private long assertComplete(long height) {
    try (LevelBlockStore store = LevelBlockStore.open(files().directory(), INDEXED)) {
      assertThat(store.height()).isEqualTo(height);
      awaitIndex(() -> assertFindsOwner(store));
      return store.accountIndex().orElseThrow().highestUnindexedHeight();
    }
  }

  private static void awaitIndex(Runnable lookups) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              Throwable failure = catchThrowable(lookups::run);
              if (failure != null) {
                assertThat(failure).isInstanceOf(IndexUnavailable.class);
              }
              return failure == null;
            });
  }

  private static void assertFindsOwner(LevelBlockStore store) {
    AccountIndex index = store.accountIndex().orElseThrow();
    List<Long> expected =
        LongStream.rangeClosed(Math.max(5, index.highestUnindexedHeight() + 1), store.height())
            .filter(at -> at % 2 == 1)
            .boxed()
            .toList();
    assertThat(index.heightsUpFrom(OWNER, 1)).containsExactlyElementsOf(expected);
    assertThat(index.heightsDownFrom(OWNER, store.height()))
        .containsExactlyElementsOf(expected.reversed());
  }

  private static void assertFindsAll(LevelBlockStore store) {
    for (int at = 5; at <= 30; at++) {
      assertThat(store.transaction(idAt(at)).map(TransactionLocation::height))
          .isEqualTo(Optional.of((long) at).filter(height -> height <= store.height()));
    }
    assertFindsOwner(store);
  }

  private static Hash idAt(int height) {
    return CHAINS.alphaBlocks.get(height - 1).block().transactions().getFirst().id();
  }

  private static List<Path> findDamage(StoreFiles store) {
    return store.audit(file -> false).damages().stream().map(LevelFiles.Damage::file).toList();
  }

  @Test
  void holdsExactlyTheKeptBlocksHoweverItIsSwitchedAndPruned() {
    run(new Retention(1, 0, 0).withAccountIndex(true), 11);
    run(new Retention(1, 6, 0).withAccountIndex(false), 14);
    assertComplete(14);
    run(new Retention(1, 4, 0).withAccountIndex(false), 24);
    run(PRUNING, 26);
    assertComplete(26);
    run(PRUNING, 30);
    assertThat(assertComplete(30)).isEqualTo(26);
    assertThat(findDamage(files())).isEmpty();
  }

  @Test
  void beginsAfterTheBlockOfASnapshot() {
    ChainState state = CHAINS.alphaHeads.get(7).state();
    state.trees().forEach(tree -> snapshots().trees().write(tree, () -> {}));
    StateSnapshot snapshot =
        StateSnapshot.of(
            CHAINS.alphaBlocks.get(6),
            state,
            Optional.empty(),
            CHAINS.alphaHeads.get(7).ancestors());
    snapshots().saveDownloaded(PAIR.id(), new PairSnapshot(snapshot, snapshot));
    run(PRUNING, 10);
    assertThat(assertComplete(10)).isEqualTo(7);
    run(PRUNING, 12);
    assertComplete(12);
    assertThat(findDamage(files())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {BlockIndexes.HASHES, BlockIndexes.ACCOUNTS})
  void aDamagedRunIsUnavailableUntilItIsRebuiltAndStopsNoNode(String folder) throws IOException {
    run(INDEXED, 20);
    Path run = TestFiles.first(files().directory().resolve(folder), ".run");
    List<StoreDamage> stops = new ArrayList<>();
    try (LevelBlockStore store =
        LevelBlockStore.open(new FileDisk(), files().directory(), INDEXED, stops::add)) {
      TestFiles.flipBit(run, 0);
      assertThat(files().auditFilesOutsideLevelDb(file -> false))
          .extracting(LevelFiles.Damage::file)
          .containsExactly(run);
      assertThatThrownBy(() -> assertFindsAll(store)).isInstanceOf(IndexUnavailable.class);
      awaitIndex(() -> assertFindsAll(store));
    }
    assertThat(stops).isEmpty();
    assertThat(findDamage(files())).isEmpty();

    TestFiles.flipBit(run, 0);
    assertThat(findDamage(files())).containsExactly(run);
    assertThat(files().check(LevelFiles::checkBeforeOpening).damages()).isEmpty();
    assertComplete(20);
    assertThat(findDamage(files())).isEmpty();
  }

  @Test
  void lostPrunedIdsAreNeverUnknownAndPreventNoStart() throws IOException {
    run(PRUNING, 20);
    Path folder = files().directory().resolve(PrunedIds.FOLDER);
    new FileTree(new FileDisk(), folder).delete();
    assertThat(findDamage(files())).containsExactly(folder);
    assertThat(files().check(LevelFiles::checkBeforeOpening).damages()).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(files().directory(), PRUNING)) {
      append(store, 26);
    }
    Files.delete(TestFiles.first(files().directory().resolve(BlockIndexes.HASHES), ".run"));
    try (LevelBlockStore store = LevelBlockStore.open(files().directory(), PRUNING)) {
      assertThatThrownBy(() -> store.transaction(idAt(5))).isInstanceOf(IndexUnavailable.class);
      assertThat(store.transaction(idAt(18))).isPresent();
    }
  }

  @Test
  void aCopyThatMergesOvertakeHasAllPrunedIds() throws IOException {
    StoreFiles copy = new StoreFiles(directory.resolve("copy"));
    try (LevelBlockStore store = LevelBlockStore.open(files().directory(), PRUNING)) {
      append(store, 7);
      files()
          .copyTo(
              copy.directory(),
              (from, to) -> new LevelCopy(from, to).updateWithLinks(),
              (file, to) -> {
                while (file.toString().endsWith(".run") && store.height() < 30) {
                  append(store, (int) store.height() + 1);
                }
                FileCopy.linkOrCopy(file, to);
              });
      assertThat(store.prunedHeight()).isEqualTo(26);
    }
    assertThat(copy.directory().resolve("index")).doesNotExist();
    assertThat(findDamage(copy)).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(copy.directory(), PRUNING)) {
      assertFindsAll(store);
      append(store, 30);
      assertFindsAll(store);
    }
  }

  @Test
  void aLinkedCopySharesTheRuns() throws IOException {
    run(PRUNING, 12);
    Path copy = directory.resolve("copy");
    files().copyWithHardLinksTo(copy);
    for (String folder : List.of(BlockIndexes.HASHES, BlockIndexes.ACCOUNTS, PrunedIds.FOLDER)) {
      Path run = TestFiles.first(copy.resolve(folder), ".run");
      assertThat(Files.isSameFile(run, files().directory().resolve(copy.relativize(run)))).isTrue();
    }
  }
}
