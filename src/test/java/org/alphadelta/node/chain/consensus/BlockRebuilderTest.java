package org.alphadelta.node.chain.consensus;

import static org.alphadelta.protocol.ledger.pool.SampleBlocks.block;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.compact;
import static org.alphadelta.protocol.ledger.pool.SampleBlocks.transfers;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.metrics.ChainMetrics;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Validator 1 proposes a block of three transfers at height 1. */
class BlockRebuilderTest {
  private final List<SignedTransaction> all = transfers(3);
  private final Block block = block(1, Actors.v(1), all);
  private final List<Hash> givenUp = new ArrayList<>();
  private final List<String> effects = new ArrayList<>();
  private final List<CompactBlock> matching = new ArrayList<>();
  private final BlockRebuilder rebuilder = new BlockRebuilder(new Recorder());

  @BeforeEach
  void begin() {
    rebuilder.startHeight(1);
  }

  @Test
  void searchesTheMempoolOnlyOnceAndOnlyForANeededBlock() {
    rebuilder.onCompactBlock(keys(1), compact(block));
    assertThat(matching).isEmpty();
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(1));
    rebuilder.onCompactBlock(keys(1), compact(block));
    mempoolHas(all);
    assertThat(effects).containsExactly("MEMPOOL", "rebuilt");
  }

  @Test
  void asksEachHolderForWhatIsMissingAndLaterForTheWholeBlock() {
    lackTheLast();
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(2));
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(1));
    rebuilder.onMissingTransactions(keys(2), block.hash(), all.subList(2, 3));
    assertThat(effects)
        .containsExactly("{2} from 1", "{2} from 2", "whole from 1", "FETCHED", "rebuilt");
  }

  @Test
  void onlyAMemberThatWasAskedCanEndTheRebuild() {
    lackTheLast();
    rebuilder.onMissingTransactions(keys(3), block.hash(), List.of());
    assertThat(effects).containsExactly("{2} from 1");
    rebuilder.onMissingTransactions(keys(1), block.hash(), List.of());
    rebuilder.onMissingTransactions(keys(1), block.hash(), List.of());
    assertThat(effects).containsExactly("{2} from 1", "FAILED", "whole from 1");
  }

  @Test
  void aWrongRebuildFallsBackToTheWholeBlock() {
    rebuilder.onCompactBlock(keys(1), compact(new Block(block.header(), all.reversed())));
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(1));
    mempoolHas(all);
    assertThat(effects).containsExactly("FAILED", "whole from 1");
  }

  @Test
  void anotherMemberCannotSpoilTheRebuild() {
    rebuilder.onCompactBlock(keys(3), compact(new Block(block.header(), all.reversed())));
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(2));
    rebuilder.onCompactBlock(keys(1), compact(block));
    mempoolHas(all);
    assertThat(effects).containsExactly("whole from 2", "MEMPOOL", "rebuilt");
  }

  @Test
  void keepsOneBlockOfAMemberForTheNextHeightAndNoneBeyond() {
    Block replaced = block(2, Actors.v(1), List.of());
    Block next = block(2, Actors.v(1), all);
    Block far = block(3, Actors.v(1), all);
    List<Block> early = List.of(replaced, next, far);
    early.forEach(one -> rebuilder.onCompactBlock(keys(1), compact(one)));
    for (Block one : early) {
      rebuilder.startHeight(one.height());
      rebuilder.rebuildOrRequestBody(one.hash(), Actors.v(1));
    }
    assertThat(matching).containsExactly(compact(next));
  }

  @Test
  void onlyADueProposerMayLeaveTransactionsOrManyIds() {
    Bytes salt = compact(block).salt();
    CompactBlock attached = CompactBlock.of(block, salt, signed -> true);
    Bytes ids = Bytes.of(new byte[(BlockRebuilder.MAX_UNDUE_IDS + 1) * CompactBlock.ID_BYTES]);
    CompactBlock many = new CompactBlock(block.header(), salt, ids, List.of());
    for (int member : List.of(2, 1)) {
      for (CompactBlock offer : List.of(attached, many)) {
        rebuilder.startHeight(1);
        rebuilder.onCompactBlock(keys(member), offer);
        rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(member));
      }
    }
    assertThat(matching)
        .containsExactly(CompactBlock.of(block, salt, signed -> false), attached, many);
  }

  @Test
  void forgetsAPartialBlockThatTheEngineHasGivenUp() {
    lackTheLast();
    givenUp.add(block.hash());
    rebuilder.rebuildOrRequestBody(block(1, Actors.v(2), all).hash(), Actors.v(2));
    rebuilder.onMissingTransactions(keys(1), block.hash(), all);
    assertThat(effects).containsExactly("{2} from 1", "whole from 2");
  }

  private void lackTheLast() {
    rebuilder.onCompactBlock(keys(1), compact(block));
    rebuilder.rebuildOrRequestBody(block.hash(), Actors.v(1));
    mempoolHas(all.subList(0, 2));
  }

  private void mempoolHas(List<SignedTransaction> pending) {
    assertThat(matching).hasSize(1);
    rebuilder.onMempoolMatched(PartialBlock.of(matching.getFirst(), pending));
  }

  private static List<PublicKey> keys(int validator) {
    return List.of(Actors.v(validator));
  }

  private static int number(PublicKey key) {
    return List.of(Actors.v(1), Actors.v(2)).indexOf(key) + 1;
  }

  private final class Recorder implements BlockRebuilder.Output {
    @Override
    public List<PublicKey> dueProposers(long height) {
      return keys(1);
    }

    @Override
    public boolean lacksBody(Hash value) {
      return !givenUp.contains(value);
    }

    @Override
    public void matchAgainstMempool(CompactBlock compact) {
      matching.add(compact);
    }

    @Override
    public void requestMissingTransactions(PublicKey holder, PartialBlock partial) {
      effects.add(partial.missingPositions() + " from " + number(holder));
    }

    @Override
    public void requestFullBlock(PublicKey holder, Hash value) {
      effects.add("whole from " + number(holder));
    }

    @Override
    public void onBlockRebuilt(Block result) {
      assertThat(result).isEqualTo(block);
      effects.add("rebuilt");
    }

    @Override
    public void recordRebuildMetric(ChainMetrics.Rebuild result) {
      effects.add(result.name());
    }
  }
}
