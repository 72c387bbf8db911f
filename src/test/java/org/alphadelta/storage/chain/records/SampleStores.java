package org.alphadelta.storage.chain.records;

import com.google.common.primitives.Ints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** Builds stores of one Alpha chain, which has votes, a split, and transfers to new accounts. */
public final class SampleStores {
  public static final GenesisPair PAIR = Pairs.testnet(4);
  public static final int SPLIT = 32;
  public static final int HEIGHT = 210;
  static final TestChains CHAINS = createChains();

  private SampleStores() {}

  private static TestChains createChains() {
    TestChains chains = Pairs.chains(PAIR);
    ProposalTerms terms = Pairs.terms(PAIR, Pairs.successor(PAIR, 4, 4), SPLIT);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));
    for (int height = 40; height <= HEIGHT; height += 10) {
      chains.alphaTo(height - 1);
      Pairs.include(chains, 4, TestChains.pay(Actors.v(10 + height / 20), 1));
    }
    return chains;
  }

  public static CertifiedBlock block(long height) {
    return CHAINS.alphaBlocks.get((int) height - 1);
  }

  /** Appends batches of at most this size. As in block sync, block 1 and the split end a batch. */
  public static void grow(LevelBlockStore store, long height, int batch) {
    store.initialize(CHAINS.alpha.origin());
    for (int at = (int) store.height(); at < height; at = (int) store.height()) {
      int limit = at == 0 ? 1 : at < SPLIT ? SPLIT : HEIGHT;
      append(store, CHAINS.alphaBlocks.subList(at, Ints.min(at + batch, limit, (int) height)));
    }
  }

  public static void append(LevelBlockStore store, List<CertifiedBlock> blocks) {
    ChainHead after = CHAINS.alphaHeads.get((int) blocks.getLast().block().height());
    store.append(TestChains.batch(blocks), after.committee(), after.state());
  }

  /** Begins a store with the snapshot of a height after the split. */
  public static void begin(LevelBlockStore store, int height, Path scratch) {
    ChainHead head = CHAINS.alphaHeads.get(height);
    SimStore whole = new SimStore();
    CHAINS.storeAlpha(whole);
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), new HomeLayout(scratch));
    head.state().trees().forEach(tree -> files.trees().write(tree, () -> {}));
    StateSnapshot snapshot =
        StateSnapshot.of(block(height), head.state(), whole.splitProof(), head.ancestors());
    files.changes().write(head.chain(), whole.changes(), whole.splitProof());
    files.saveDownloaded(PAIR.id(), new PairSnapshot(snapshot, snapshot));
    new ChainStart(store, files).openOrInitialize(PAIR.id(), PAIR.alpha());
  }

  /** Returns what a store says about every {@code step}th height. */
  public static List<Object> readAnswers(LevelBlockStore store, int step) {
    List<Object> answers =
        new ArrayList<>(List.of(store.height(), store.prunedHeight(), store.splitProof()));
    for (long at = store.height(); at > 0; at -= step) {
      long height = at;
      Block block = block(at).block();
      answers.add(
          List.of(
              at,
              store.encodedBlock(at),
              store.header(at),
              store.hash(at),
              store.proveAncestor(at, store.height()),
              store.block(block.hash()).isPresent(),
              block.transactions().stream().map(one -> store.transaction(one.id())).toList(),
              store.accountIndex().map(index -> index.transfersCreatingAccounts(height))));
    }
    return answers;
  }
}
