package org.alphadelta.storage.chain;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.storage.chain.records.Retention;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets stores catch up from one another. The chain has transfers, and a split. */
class CaughtUpStoreTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final int SPLIT = 32;
  private static final int HEIGHT = 190;
  private static final TestChains CHAINS = history();

  @TempDir Path directory;

  private static TestChains history() {
    TestChains chains = Pairs.chains(PAIR);
    ProposalTerms terms = Pairs.terms(PAIR, Pairs.successor(PAIR, 4, 4), SPLIT);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));
    for (int height = SPLIT + 8; height <= HEIGHT; height += 10) {
      chains.alphaTo(height - 1);
      Pairs.include(chains, 4, TestChains.pay(v(10 + height / 20), 1));
    }
    return chains;
  }

  private LevelBlockStore open(String name, Retention retention) {
    return LevelBlockStore.open(directory.resolve(name), retention);
  }

  private static List<CommittedBlock> answer(BlockStore server, long from, int count) {
    return new BlocksResponse(ChainKind.ALPHA, server.readSyncResponse(from, count))
        .decode()
        .orThrow();
  }

  /** Fetches all blocks, and reads the head back from the store before each batch. */
  private static void catchUp(BlockStore store, BlockStore server, int count) {
    ChainOrigin origin = store.initialize(CHAINS.alpha.origin());
    while (store.height() < server.height()) {
      List<BlockBatch> batches =
          BlockBatch.splitAtCertificates(answer(server, store.height() + 1, count));
      assertThat(batches).isNotEmpty();
      for (BlockBatch batch : batches) {
        ChainHead head = ChainHead.restore(origin, store);
        LedgerStep step = Ledger.apply(head, batch, CHAINS.view, TestChains.VERIFIER);
        assertThat(((LedgerStep.Applied) step).storeIn(store))
            .isEqualTo(CHAINS.alphaHeads.get((int) batch.height()));
      }
    }
  }

  private static List<Long> certified(BlockStore store) {
    return LongStream.rangeClosed(1, store.height() - BlockStore.RECENT_BLOCKS)
        .filter(height -> store.certifiedBlock(height).isPresent())
        .boxed()
        .toList();
  }

  @Test
  @Tag("campaign")
  void keepsFewCertificatesAndServesTheNextNodeFromEveryHeight() {
    try (LevelBlockStore full = open("full", Retention.STANDARD.withAccountIndex(true));
        LevelBlockStore first = open("first", Retention.STANDARD.withAccountIndex(true));
        LevelBlockStore second = open("second", Retention.STANDARD)) {
      catchUp(full, CHAINS.inMemory(ChainKind.ALPHA), 1);
      catchUp(first, full, BlockBatch.MAX_BLOCKS);
      catchUp(second, first, 1);

      assertThat(certified(first))
          .containsExactly(1L, (long) SPLIT, 50L, 100L)
          .isEqualTo(certified(second));
      assertThat(first.splitProof()).isPresent().isEqualTo(full.splitProof());
      for (long at = 1; at <= HEIGHT; at++) {
        assertThat(answer(first, at, 1).getLast().certificate()).isPresent();
        assertThat(first.state(at).isPresent()).isEqualTo(first.certifiedBlock(at).isPresent());
        assertThat(first.proveAncestor(at, HEIGHT)).isEqualTo(full.proveAncestor(at, HEIGHT));
        assertThat(first.accountIndex().orElseThrow().transfersCreatingAccounts(at))
            .isEqualTo(full.accountIndex().orElseThrow().transfersCreatingAccounts(at));
        assertThat(second.findTransfersCreatingAccounts(at))
            .contains(full.accountIndex().orElseThrow().transfersCreatingAccounts(at));
      }
      assertThat(first.accountIndex().orElseThrow().heightsUpFrom(v(12), 1))
          .containsExactly(40L, 50L);
      assertThat(
              first.accountIndex().orElseThrow().findOwnersByPrefix(v(12).bytes().slice(0, 3), 9))
          .containsOnly(v(12));
      assertThat(answer(first, HEIGHT - BlockStore.RECENT_BLOCKS + 1, BlockBatch.MAX_BLOCKS))
          .isEqualTo(TestChains.committed(CHAINS.alphaBlocks.subList(140, HEIGHT)));
    }
  }

  @Test
  void prunesBatchesThatAreLongerThanWhatItKeeps() {
    try (LevelBlockStore store = open("pruned", new Retention(10, 10, 0).withAccountIndex(true))) {
      catchUp(store, CHAINS.inMemory(ChainKind.ALPHA), BlockBatch.MAX_BLOCKS);

      store.prune();
      assertThat(store.prunedHeight()).isEqualTo(HEIGHT - 10);
      assertThat(LongStream.rangeClosed(1, HEIGHT - 10).filter(at -> store.block(at).isPresent()))
          .containsExactly(6L, (long) SPLIT); // the votes
      assertThat(store.readSyncResponse(6, 1)).isEmpty();
      assertThat(LongStream.range(1, HEIGHT - 10).filter(at -> store.state(at).isPresent()))
          .containsExactly((long) SPLIT);
      assertThat(store.accountIndex().orElseThrow().heightsUpFrom(v(4), 1)).containsExactly(190L);
    }
    assertThat(RecordAudit.check(directory.resolve("pruned")).damages()).isEmpty();
  }
}
