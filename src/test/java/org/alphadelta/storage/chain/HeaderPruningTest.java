package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two validators leave a chain, whose store later prunes four groups of headers. */
@Tag("campaign")
class HeaderPruningTest {
  private static final Retention SHORT = new Retention(3, 5, 0);
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final int PRUNED = 4 * BlockPruning.GROUP;
  private static final int HEIGHT = PRUNED + 10;
  private static final TestChains CHAINS = Pairs.chains(PAIR);
  private static final List<Long> CHANGES = new ArrayList<>();

  @TempDir private static Path alpha;
  @TempDir private Path directory;

  @BeforeAll
  static void grow() {
    for (int member : List.of(4, 3)) {
      CHAINS.alphaTo(CHAINS.alpha.height() + 50);
      Pairs.include(
          CHAINS, member, new Payload.ProposeChange(new ValidatorChange.Leave(Actors.v(member))));
    }
    CHAINS.alphaTo(HEIGHT);
    try (LevelBlockStore store = LevelBlockStore.open(alpha, SHORT)) {
      CHAINS.storeAlpha(store);
      store.prune();
      store.changes().forEach(change -> CHANGES.add(change.header().height()));
    }
  }

  private static BlockId block(long height) {
    return BlockId.of(CHAINS.alphaBlocks.get((int) height - 1).block().header());
  }

  private static List<Long> withHeaders(BlockStore store) {
    return LongStream.rangeClosed(1, store.height())
        .filter(at -> store.header(at).isPresent())
        .boxed()
        .toList();
  }

  private static void assertProves(BlockStore store, List<Long> heights) {
    for (long under : heights) {
      for (long height : heights.subList(0, heights.indexOf(under))) {
        AncestorProof proof = store.proveAncestor(height, under).orElseThrow();
        assertThat(proof.ancestor()).isEqualTo(block(height));
        assertThat(proof.check(block(under))).isEmpty();
      }
    }
  }

  @Test
  void everyBlockThatStaysCanBeProvenUnderEveryLaterOne() {
    try (LevelBlockStore store = LevelBlockStore.open(alpha, SHORT)) {
      List<Long> kept = withHeaders(store);

      assertThat(kept).filteredOn(height -> height <= PRUNED).hasSize(2).isEqualTo(CHANGES);
      assertProves(store, kept);
      assertThat(store.block(CHANGES.getFirst())).isPresent();
      assertThat(store.proveAncestor(1, HEIGHT)).isEmpty();
      assertThat(store.proveAncestor(CHANGES.getFirst(), PRUNED)).isEmpty();
      assertThat(ChainHead.restore(CHAINS.alpha.origin(), store)).isEqualTo(CHAINS.alpha);
    }
    assertThat(RecordAudit.check(alpha).damages()).isEmpty();
  }

  @Test
  void deltaMayStillReferToEveryAlphaBlock() {
    SimStore whole = new SimStore();
    CHAINS.storeAlpha(whole);
    AlphaView expected = new StoredAlphaView(CHAINS.alpha.origin(), whole);
    try (LevelBlockStore store = LevelBlockStore.open(alpha, SHORT)) {
      AlphaView view = new StoredAlphaView(CHAINS.alpha.origin(), store);
      for (long height = 1; height <= HEIGHT; height++) {
        assertThat(view.at(height)).isPresent().isEqualTo(expected.at(height));
      }
    }
  }

  @Test
  void anOldPinAndTheJournalAreStillComparedWithAlpha() {
    History history = History.of(CHAINS.alpha.chain());
    try (LevelBlockStore store = LevelBlockStore.open(alpha, SHORT)) {
      assertThat(BlockPin.of(history, 7, block(7).hash()).checkStore(history.chain(), store))
          .isEmpty();
      assertThat(
              BlockPin.of(history, 7, block(8).hash())
                  .checkStore(history.chain(), store)
                  .map(Rejection::code))
          .hasValue(BlockPin.CONTRADICTED);
    }
    assertThat(StoredBlocks.readHashes(alpha, Set.of(7L))).containsEntry(7L, block(7).hash());
  }

  @Test
  void aStoreThatBeganFromASnapshotProvesAndPrunesFromThere() {
    int first = PRUNED - BlockPruning.GROUP - 5;
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), SHORT)) {
      ChainOrigin origin = begin(store, CHAINS, first);
      ChainHead head = ChainHead.restore(origin, store);
      for (CertifiedBlock block : CHAINS.alphaBlocks.subList(first, HEIGHT)) {
        head =
            ((LedgerStep.Applied)
                    Ledger.apply(
                        head, block, new StoredAlphaView(origin, store), TestChains.VERIFIER))
                .storeIn(store);
        if (head.height() == first + 7 || head.height() == HEIGHT) {
          store.prune();
          assertProves(store, withHeaders(store));
        }
      }
      assertThat(store.header(PRUNED)).isEmpty();
      assertThat(store.hash(first)).hasValue(block(first).hash());
      assertThat(store.hash(first - 1)).isEmpty();
    }
  }

  /** Any peer may ask for that proof, so its missing nodes must not count as damage. */
  @Test
  void theSplitThatCameWithASnapshotHasNoProof() {
    TestChains chains = Pairs.chains(PAIR);
    ProposalTerms terms = Pairs.terms(PAIR, Pairs.successor(PAIR, 3, 1_000), 40);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));
    chains.alphaTo(50);
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), SHORT)) {
      begin(store, chains, 50);
      assertThat(store.header(40)).isPresent();
      assertThat(store.proveAncestor(40, 50)).isEmpty();
    }
  }

  /** Begins a store with the snapshot of a height after all changes of the committee. */
  private ChainOrigin begin(LevelBlockStore store, TestChains chains, int height) {
    ChainHead head = chains.alphaHeads.get(height);
    SimStore whole = new SimStore();
    chains.storeAlpha(whole);
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), new HomeLayout(directory));
    head.state().trees().forEach(tree -> files.trees().write(tree, () -> {}));
    StateSnapshot snapshot =
        StateSnapshot.of(
            chains.alphaBlocks.get(height - 1), head.state(), whole.splitProof(), head.ancestors());
    files.changes().write(head.chain(), whole.changes(), whole.splitProof());
    files.saveDownloaded(PAIR.id(), new PairSnapshot(snapshot, snapshot));
    return new ChainStart(store, files).openOrInitialize(PAIR.id(), PAIR.alpha());
  }

  @Test
  void deltaKeepsNoRecordForEachOldBlock() {
    TestChains chains = Pairs.chains(Pairs.testnet(1));
    chains.alphaTo(20);
    try (LevelBlockStore store = LevelBlockStore.open(directory, SHORT)) {
      store.initialize(chains.delta.origin());
      while (chains.delta.height() < HEIGHT) {
        store.append(chains.deltaBlock(), chains.delta.committee(), chains.delta.state());
      }
      store.prune();
      assertThat(store.files().segments().toFile().list()).hasSize(HEIGHT - PRUNED);
    }
    try (CheckedRecords records =
        CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, damage -> {})) {
      // Tree records, hashes, headers, and the index by hash
      assertThat(
              Stream.of("e", "g", "h", "i")
                  .map(kind -> records.listKeys(Bytes.utf8(kind), Bytes.utf8(kind), HEIGHT).size()))
          .containsExactly(1, 0, 0, 0);
    }
  }
}
