package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.runtime.Pairs;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelCopy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every write is synced, so a copy of an open store is what a power cut leaves. */
class PageReplayTest {
  private static final int HEIGHT = 7;

  @TempDir private Path directory;
  private final TestChains chains = new TestChains(Actors.committee(4, 1), 0);
  private int copies;

  /** Adds Alpha blocks with receipts and new accounts. Every fourth is empty. */
  private void pay(int height) {
    for (int at = (int) chains.alpha.height() + 1; at <= height; at++) {
      if (at % 4 == 0) {
        chains.alphaBlock();
      } else {
        Pairs.include(chains, 4, TestChains.payOnce(Actors.v(10 + at % 7), 1, "key " + at));
      }
    }
  }

  private ChainHead append(LevelBlockStore store, ChainOrigin origin, List<CertifiedBlock> blocks) {
    ChainHead head = ChainHead.restore(store.initialize(origin), store);
    LedgerStep step =
        Ledger.apply(head, TestChains.batch(blocks), chains.view, TestChains.VERIFIER);
    return ((LedgerStep.Applied) step).storeIn(store);
  }

  private void grow(LevelBlockStore store, long height, int batch) {
    for (int at = (int) store.height(); at < height; at += batch) {
      append(store, chains.alpha.origin(), chains.alphaBlocks.subList(at, at + batch));
    }
  }

  private LevelBlockStore open(Retention retention) {
    return LevelBlockStore.open(directory.resolve("running"), retention);
  }

  private StoreFiles copy(StoreFiles blocks, StoreFiles pages) throws IOException {
    StoreFiles copy = new StoreFiles(directory.resolve("copy" + copies++));
    new LevelCopy(blocks.directory(), copy.directory()).updateWithLinks();
    new LevelCopy(pages.pages(), copy.pages()).updateWithLinks();
    return copy;
  }

  private StoreFiles cut(LevelBlockStore store) throws IOException {
    return copy(store.files(), store.files());
  }

  private static List<StateNode.Leaf> accounts(ChainState state) {
    return ImmutableList.copyOf(state.trees().getFirst().leaves());
  }

  private void assertRecovers(StoreFiles files, long height) {
    assertThat(files.check(RecordAudit::check).damages()).isEmpty();
    assertThat(AccountEstimate.of(files.directory())).isPositive();
    try (LevelBlockStore store = LevelBlockStore.open(files.directory())) {
      assertThat(files.savedHeight()).isEqualTo(height);
      assertThat(StoredBlocks.newest(files.directory(), BlockKeys.unsavedLeaves(1))).isEmpty();
      assertThat(files.check(RecordAudit::check).damages()).isEmpty();
      for (ChainHead head : chains.alphaHeads) {
        store
            .state(head.height())
            .ifPresent(state -> assertThat(accounts(state)).isEqualTo(accounts(head.state())));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 0, 1", "1000, 2, 1", "5, 0, 2"})
  void restoresEveryKeptStateAfterAPowerCutAtAnyWrite(int states, int blocks, int batch)
      throws IOException {
    pay(HEIGHT);
    try (LevelBlockStore store = open(new Retention(states, blocks, 0))) {
      grow(store, 1, 1);
      for (int height = 1 + batch; height <= HEIGHT; height += batch) {
        StoreFiles before = cut(store);
        grow(store, height, batch);
        if (store.files().savedHeight() == height) {
          assertRecovers(copy(before, store.files()), height - batch);
        }
        assertRecovers(cut(store), height);
      }
    }
  }

  /** A later release must restore this one's backups, whose roots name pages that still wait. */
  @Test
  void theNumbersOfPagesNeverChange() {
    pay(40);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 20, 1);
      grow(store, 40, 10);
      assertThat(LevelState.number(store.state().trees().getFirst().root())).isEqualTo(96);
    }
  }

  @Test
  void restoresDeltaWithoutAlpha() throws IOException {
    chains.alphaBlock();
    chains.deltaBlock(
        TestChains.sign(chains.delta, Actors.pair(1), TestChains.pay(Actors.v(9), 1)));
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      append(store, chains.delta.origin(), chains.deltaBlocks);
      assertThat(store.files().savedHeight()).isZero();
      try (LevelBlockStore restored =
          LevelBlockStore.open(cutAsOldRelease(store, chains.delta.parameters()).directory())) {
        assertThat(accounts(restored.state())).isEqualTo(accounts(chains.delta.state()));
      }
    }
  }

  @Test
  void syncsPagesAfterTheMostBlocksAndWhenItCloses() throws IOException {
    int most = PageReplay.MAX_BLOCKS;
    pay(1);
    chains.alphaTo(most + 1);
    pay(most + 2);
    StoreFiles files;
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      files = store.files();
      grow(store, most, 1);
      assertThat(files.savedHeight()).isZero();
      assertRecovers(cut(store), most);
      grow(store, most + 2, 1);
      assertThat(files.savedHeight()).isEqualTo(most + 1);
      // This empties the cache, so the newest pages must come from those that wait.
      store.releaseIfUnused();
      store.releaseIfUnused();
      assertThat(accounts(store.state())).isEqualTo(accounts(chains.alpha.state()));
    }
    assertThat(files.savedHeight()).isEqualTo(most + 2);
    assertRecovers(files, most + 2);
  }

  @Test
  void aReleasedOrClosedStoreHoldsNoCachedAccounts() {
    pay(2);
    LevelBlockStore store = open(Retention.STANDARD);
    WeakReference<ChainState> state;
    try (store) {
      state = appendBlock(store, 0);
      store.releaseIfUnused();
      store.releaseIfUnused();
      System.gc();
      assertThat(state.get()).isNull();
      state = appendBlock(store, 1);
    }
    System.gc();
    assertThat(state.get()).isNull();
    Reference.reachabilityFence(store);
  }

  private WeakReference<ChainState> appendBlock(LevelBlockStore store, int index) {
    return new WeakReference<>(
        append(store, chains.alpha.origin(), List.of(chains.alphaBlocks.get(index))).state());
  }

  @Test
  void syncsPagesAfterTheMostTransfers() {
    pay(1);
    chains.alphaBlock(
        IntStream.range(0, PageReplay.MAX_TRANSFERS)
            .mapToObj(
                i ->
                    TestChains.sign(
                        chains.alpha.chain(),
                        Actors.pair(1 + i % 3),
                        i / 3,
                        TestChains.pay(Actors.v(4), 1)))
            .toArray(SignedTransaction[]::new));
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 2, 1);
      assertThat(store.files().savedHeight()).isEqualTo(2);
    }
  }

  @Test
  void syncsPagesWithGovernanceAndWithTheSplit() {
    int split = 20;
    TestChains voted = new TestChains(Actors.committee(4, 1), 0);
    voted.splitAt(split);
    voted.alphaBlocks.subList(0, 2).forEach(chains::acceptAlpha);
    pay(split);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, split - 1, 1);
      assertThat(store.files().savedHeight()).isEqualTo(2);
      grow(store, split, 1);
      assertThat(store.files().savedHeight()).isEqualTo(split);
    }
  }

  @Test
  void doesNotTakeTheLeftoversOfACrashForNewPages() throws IOException {
    pay(HEIGHT);
    StoreFiles early;
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 1, 1);
      early = cut(store);
      grow(store, HEIGHT, 1);
    }
    StoreFiles ahead = copy(early, new StoreFiles(directory.resolve("running")));
    try (LevelBlockStore store = LevelBlockStore.open(ahead.directory())) {
      grow(store, 3, 2);
      assertRecovers(cut(store), 3);
    }
  }

  @Test
  void theLossOfSyncedPagesIsDamage() throws IOException {
    pay(5);
    try (LevelBlockStore store = open(new Retention(2, 0, 0))) {
      grow(store, 1, 1);
      StoreFiles early = cut(store);
      grow(store, 5, 1);
      assertThat(copy(store.files(), early).check(RecordAudit::check).damages()).hasSize(1);
    }
  }

  /** The faulty release has let a sender spend more than it had. */
  @Test
  void restoresAFinalBlockThatThisReleaseWouldRefuse() throws IOException {
    pay(1);
    Block honest = chains.alphaBlocks.getFirst().block();
    List<SignedTransaction> overdraft =
        List.of(
            TestChains.sign(
                chains.alpha.chain(), Actors.pair(4), 0, TestChains.pay(Actors.v(1), 1L << 60)));
    Block wrong =
        new Block(
            Records.with(honest.header(), "transactionRoot", Block.transactionRoot(overdraft)),
            overdraft);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      store.initialize(chains.alpha.origin());
      store.append(
          BlockBatch.of(
              TestChains.certify(chains.alpha.chain(), wrong, chains.alpha.committee().keys())),
          chains.alpha);
      assertThat(store.files().savedHeight()).isZero();

      assertRecovers(cut(store), 1);
    }
  }

  /** A state from memory has only unsaved leaves, although most of them have their old values. */
  @Test
  void restoresPagesThatWereWrittenAgainWithoutAChange() throws IOException {
    pay(4);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 3, 1);
      store.append(BlockBatch.of(chains.alphaBlocks.getLast()), chains.alpha);

      assertRecovers(cut(store), 4);
    }
  }

  @Test
  void theLossOfChangedLeavesIsDamage() throws IOException {
    pay(2);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 2, 1);
      assertRefused(cutWithoutLeaves(store, Optional.empty()));
    }
  }

  @Test
  void executesTheBlocksOfTheOldReleaseUnlessTheyNowGiveOtherAccounts() throws IOException {
    pay(6);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 2, 1);
      grow(store, 6, 2);

      assertRecovers(cutAsOldRelease(store, chains.alpha.parameters()), 6);
      ChainParameters dearer = new ChainParameters(400, 5, 8, 2, 100, 3, 2, 0, 0, 0);
      assertRefused(cutAsOldRelease(store, dearer));
    }
  }

  private StoreFiles cutAsOldRelease(LevelBlockStore store, ChainParameters parameters)
      throws IOException {
    return cutWithoutLeaves(store, Optional.of(parameters));
  }

  private StoreFiles cutWithoutLeaves(LevelBlockStore store, Optional<ChainParameters> parameters)
      throws IOException {
    StoreFiles cut = cut(store);
    try (CheckedRecords records = CheckedRecords.open(cut.directory(), damage -> {})) {
      records.commit(
          batch -> {
            for (long height = 1; height <= store.height(); height++) {
              batch.delete(BlockKeys.unsavedLeaves(height));
            }
            return batch.put(BlockKeys.UNSAVED, new PageReplay.Mark(0, parameters).encoded());
          });
    }
    return cut;
  }

  private static void assertRefused(StoreFiles cut) {
    assertThat(cut.check(RecordAudit::check).damages()).hasSize(1);
    assertThatThrownBy(() -> LevelBlockStore.open(cut.directory())).isInstanceOf(StoreDamage.class);
    assertThat(cut.savedHeight()).isZero();
  }
}
