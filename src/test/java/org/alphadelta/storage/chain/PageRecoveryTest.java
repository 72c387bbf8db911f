package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every write is synced, so a copy of an open store is what a power cut leaves. */
class PageRecoveryTest {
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

  private StoreFiles cut(LevelBlockStore store) throws IOException {
    StoreFiles copy = new StoreFiles(directory.resolve("copy" + copies++));
    store.files().copyWithHardLinksTo(copy.directory());
    return copy;
  }

  private static List<StateNode.Leaf> accounts(ChainState state) {
    return ImmutableList.copyOf(state.trees().getFirst().leaves());
  }

  private void assertRecovers(StoreFiles files, long height) {
    assertThat(files.audit(file -> false).damages()).isEmpty();
    assertThat(AccountEstimate.of(files.directory())).isPositive();
    try (LevelBlockStore store = LevelBlockStore.open(files.directory())) {
      assertThat(store.height()).isEqualTo(height);
      assertThat(files.audit(file -> false).damages()).isEmpty();
      for (ChainHead head : chains.alphaHeads) {
        store
            .state(head.height())
            .ifPresent(state -> assertThat(accounts(state)).isEqualTo(accounts(head.state())));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 0, 1", "1000, 2, 1", "5, 0, 2"})
  void aCopyHasEveryKeptState(int states, int blocks, int batch) throws IOException {
    pay(HEIGHT);
    try (LevelBlockStore store = open(new Retention(states, blocks, 0))) {
      grow(store, 1, 1);
      for (int height = 1 + batch; height <= HEIGHT; height += batch) {
        grow(store, height, batch);
        store.prune();
        assertRecovers(cut(store), height);
      }
    }
  }

  /** The roots in a backup of 0.3.0 name pages that must be made again. */
  @Test
  void theNumbersOfPagesNeverChange() {
    pay(40);
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 20, 1);
      grow(store, 40, 10);
      assertThat(LevelState.recordNumberOf(store.state().trees().getFirst().root())).isEqualTo(96);
    }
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
  void onlyALargeBlockSyncsAPageFile() {
    pay(1);
    chains.alphaBlock(
        IntStream.rangeClosed(0, AccountPages.SMALL_BLOCK_TRANSACTIONS)
            .mapToObj(
                i ->
                    TestChains.sign(
                        chains.alpha.chain(),
                        Actors.pair(1 + i % 3),
                        i / 3,
                        TestChains.pay(Actors.v(4), 1)))
            .toArray(SignedTransaction[]::new));
    List<String> operations = new ArrayList<>();
    Disk watched =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (path.startsWith(new StoreFiles(directory).pages())
                  && operation.startsWith("sync")) {
                operations.add(operation);
              }
            });
    try (LevelBlockStore store =
        LevelBlockStore.open(watched, directory, Retention.STANDARD, damage -> {})) {
      store.initialize(chains.alpha.origin());
      operations.clear();
      grow(store, 1, 1);
      assertThat(operations).isEmpty();
      grow(store, 2, 1);
      assertThat(operations).containsExactly("sync");
    }
    assertThat(StoredBlocks.readValue(directory, AccountPages.levelDbPageKey(2))).isEmpty();
  }

  /** The faulty release has let a sender spend more than it had. */
  @Test
  void opensACrashedStoreWithAFinalBlockThatThisReleaseWouldRefuse() throws IOException {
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
          chains.alpha.committee(),
          chains.alpha.state());

      assertRecovers(cut(store), 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aLostListOfPagesIsDamageAndCostsNoFile(boolean keepsHead) throws IOException {
    pay(2);
    StoreFiles lost;
    try (LevelBlockStore store = open(Retention.STANDARD)) {
      grow(store, 2, 1);
      lost = cut(store);
    }
    if (keepsHead) {
      Directories.delete(lost.pages());
      try (CheckedRecords records =
          CheckedRecords.open(lost.directory(), LevelEngine.Tuning.PLAIN, damage -> {})) {
        records.commit(batch -> batch.delete(BlockKeys.PAGE_FILES));
      }
    } else {
      StoreFiles onlyPages = new StoreFiles(directory.resolve("only-pages"));
      Directories.copy(lost.pages(), onlyPages.pages());
      lost = onlyPages;
    }
    Path folder = lost.directory();
    List<String> before = new FileDisk().list(lost.pages());

    assertThat(lost.check(LevelFiles::checkBeforeOpening).damages()).hasSize(1);
    assertThatThrownBy(() -> LevelBlockStore.open(folder)).isInstanceOf(StoreDamage.class);
    assertThat(new FileDisk().list(lost.pages())).isEqualTo(before);
  }
}
