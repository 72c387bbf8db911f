package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.runtime.Pairs;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelAccountIndexTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final PublicKey OWNER = Actors.v(9);
  private static final TestChains CHAINS = paying();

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

  private void run(Retention retention, int until) {
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), retention)) {
      ChainHead head =
          ChainHead.restore(
              new ChainStart(store, snapshots()).open(PAIR.id(), PAIR.alpha()), store);
      store.pruneBacklog(() -> {}, closed -> {});
      store.indexBacklog(head.chain());
      for (CertifiedBlock block : CHAINS.alphaBlocks.subList((int) head.height(), until)) {
        head =
            ((LedgerStep.Applied) Ledger.apply(head, block, CHAINS.view, TestChains.VERIFIER))
                .storeIn(store);
      }
    }
  }

  private SnapshotFiles snapshots() {
    return new SnapshotFiles(new FileDisk(), new HomeLayout(directory));
  }

  private CheckedRecords records() {
    return CheckedRecords.open(directory.resolve("blocks"), damage -> {});
  }

  /** Finishes the background work, which closing the store has interrupted anywhere. */
  private long assertComplete(long height) {
    try (CheckedRecords records = records()) {
      LevelAccountIndex index = new LevelAccountIndex(records::get, records::damaged);
      new BacklogIndexing(records, index, new BlockRecords(records::get, records::damaged)).run();
      List<Long> expected =
          LongStream.rangeClosed(Math.max(5, index.floor() + 1), height)
              .filter(at -> at % 2 == 1)
              .boxed()
              .toList();
      assertThat(index.upFrom(OWNER, 1)).containsExactlyElementsOf(expected);
      assertThat(index.downFrom(OWNER, height)).containsExactlyElementsOf(expected.reversed());
      return index.floor();
    }
  }

  @Test
  void holdsExactlyTheKeptBlocksHoweverItIsSwitchedAndPruned() {
    run(new Retention(1, 0, 0).withAccountIndex(true), 11);
    run(new Retention(1, 6, 0).withAccountIndex(false), 14);
    assertComplete(14);
    run(new Retention(1, 4, 0).withAccountIndex(false), 24);
    run(new Retention(1, 4, 0).withAccountIndex(true), 26);
    assertComplete(26);
    run(new Retention(1, 4, 0).withAccountIndex(true), 30);
    assertThat(assertComplete(30)).isEqualTo(26);
    assertThat(RecordAudit.check(directory.resolve("blocks")).damages()).isEmpty();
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
    snapshots().beginWith(PAIR.id(), new PairSnapshot(snapshot, snapshot));
    run(new Retention(1, 4, 0).withAccountIndex(true), 10);
    assertThat(assertComplete(10)).isEqualTo(7);
    run(new Retention(1, 4, 0).withAccountIndex(true), 12);
    assertComplete(12);
  }

  @Test
  void aLostEntryIsDamage() {
    run(Retention.STANDARD.withAccountIndex(true), 9);
    try (CheckedRecords records = records()) {
      records.commit(batch -> batch.delete(BlockKeys.accountEntry(OWNER, 1)));
    }
    assertThatThrownBy(() -> assertComplete(9)).isInstanceOf(StoreDamage.class);
  }

  @Test
  void aPageTakesTheSameReadsOnAChainOfAnyLength() {
    int onAShortChain = readsOfAPage(64, 1);
    assertThat(readsOfAPage(64, 100)).isEqualTo(onAShortChain);
    assertThat(readsOfAPage(64 << 6, 1))
        .as("one more for each doubling of the account's own blocks")
        .isLessThanOrEqualTo(onAShortChain + 6);
  }

  private int readsOfAPage(int own, int spacing) {
    try (CheckedRecords records =
        CheckedRecords.open(directory.resolve(own + "-" + spacing), damage -> {})) {
      AtomicInteger reads = new AtomicInteger();
      LevelAccountIndex index =
          new LevelAccountIndex(
              key -> {
                reads.incrementAndGet();
                return records.get(key);
              },
              records::damaged);
      records.commit(
          batch -> {
            LevelAccountIndex.Changes changes = index.in(batch);
            for (long height = 1; height <= (long) own * spacing; height++) {
              Block model = CHAINS.alphaBlocks.get(height % spacing == 0 ? 4 : 5).block();
              changes.add(
                  new Block(Records.with(model.header(), "height", height), model.transactions()));
            }
            return batch;
          });
      reads.set(0);
      assertThat(index.upFrom(OWNER, 10L * spacing).limit(20)).hasSize(20);
      return reads.get();
    }
  }
}
