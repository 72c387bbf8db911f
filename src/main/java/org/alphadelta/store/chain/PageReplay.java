package org.alphadelta.store.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Execution;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Decides when {@link AccountPages} are written, and restores those that a crash has lost (ADR
 * 162). The pages of a few blocks wait in memory, because executing those blocks gives the same
 * pages again. Meanwhile, a {@link Mark} beside the blocks tells their absence from damage.
 *
 * <p>The last state on disk and all later blocks are always kept, so neither pruning nor {@link
 * PageCollector} takes anything that a start needs. The block database's write lock guards this
 * class.
 */
final class PageReplay {
  /** A start executes at most this many blocks again. */
  static final int MAX_BLOCKS = 64;

  /** They have at most this many transfers, whose pages take 3 MB among a million accounts. */
  static final int MAX_TRANSFERS = 1_000;

  /**
   * Says that the pages of the newest blocks may be missing.
   *
   * @param saved the height up to which all pages are on disk
   * @param parameters those of all later blocks
   */
  record Mark(long saved, ChainParameters parameters) {
    static Mark of(byte[] stored) {
      Bytes parameters = Bytes.between(stored, Long.BYTES, stored.length);
      return new Mark(BlockKeys.number(stored), ChainParameters.CODEC.decode(parameters).orThrow());
    }

    byte[] encoded() {
      return Bytes.join(List.of(Bytes.of(BlockKeys.number(saved)), parameters.canonical()))
          .toArray();
    }
  }

  private final CheckedRecords database;
  private final AccountPages pages;
  private final LevelState state;
  private final long maxBlocks;
  private volatile Optional<Mark> mark;
  private int transfers;

  PageReplay(CheckedRecords database, AccountPages pages, LevelState state, Retention retention) {
    this.database = database;
    this.pages = pages;
    this.state = state;
    long keptBlocks = retention.blocks() == 0 ? Long.MAX_VALUE : retention.blocks();
    this.maxBlocks = Math.min(MAX_BLOCKS, Math.min(retention.states(), keptBlocks));
    this.mark = database.get(BlockKeys.UNSAVED).map(Mark::of);
  }

  /**
   * Adds the state after new blocks to their batch. Unless its pages can wait, all pages are synced
   * before this method returns, and so before the batch.
   *
   * @param parameters those of the blocks, or empty if they cannot be executed again
   */
  void put(
      WriteBatch batch, BlockBatch added, ChainState after, Optional<ChainParameters> parameters) {
    long previous = added.first().height() - 1;
    long saved = mark.map(Mark::saved).orElse(previous);
    transfers += added.transactions().size();
    boolean waits =
        parameters.isPresent()
            && added.height() - saved <= maxBlocks
            && transfers <= MAX_TRANSFERS
            && added.blocks().stream().allMatch(Execution::isRepeatable)
            && (mark.isPresent() || (transfers > 0 && !hasLeftovers(previous)));
    state.put(batch, previous, added.height(), after, waits ? pages::postpone : pages::commit);
    if (!waits) {
      save(batch);
    } else if (mark.isEmpty()) {
      mark = Optional.of(new Mark(saved, parameters.orElseThrow()));
      batch.put(BlockKeys.UNSAVED, mark.orElseThrow().encoded());
    }
  }

  /**
   * A crash or a copy can leave pages to which no block refers. They are overwritten at once, or
   * one of them could pass for a root that is still in memory.
   */
  private boolean hasLeftovers(long height) {
    return pages.get(AccountPages.key(root(height) + 1)).isPresent();
  }

  private long root(long height) {
    return LevelState.number(accounts(height).root());
  }

  private StateTree accounts(long height) {
    return state.trees(height).getFirst();
  }

  /** Syncs all pages, and then removes the mark. */
  void save() {
    if (mark.isPresent()) {
      database.commit(
          batch -> {
            save(batch);
            // The file check needs the database's last change, and a compaction drops deletions.
            return batch.put(BlockKeys.HEAD, database.get(BlockKeys.HEAD).orElseThrow());
          });
    }
  }

  private void save(WriteBatch batch) {
    if (mark.isPresent()) {
      pages.flush();
      batch.delete(BlockKeys.UNSAVED);
    }
    mark = Optional.empty();
    transfers = 0;
  }

  /**
   * Restores the missing pages of a store that has just been opened.
   *
   * @throws StoreDamage if the blocks do not lead to the stored roots. Nothing is written then.
   */
  void recover(BlockStore store) {
    if (mark.isPresent() && pages.get(AccountPages.key(root(store.height()))).isEmpty()) {
      replay(store, mark.orElseThrow());
    }
    save();
  }

  private void replay(BlockStore store, Mark from) {
    long previous = from.saved();
    if (store.height() - previous > MAX_BLOCKS || !state.keeps(previous)) {
      throw pages.records().damaged(AccountPages.key(root(store.height())), "is missing");
    }
    StateTree tree = accounts(previous);
    for (long height = previous + 1; height <= store.height(); height++) {
      tree = execute(store, height, tree, from.parameters());
      // Only the last block of a batch has a state.
      if (state.keeps(height)) {
        StateNode root = state.putAccounts(tree.root(), root(previous), pages::postpone);
        tree = accounts(height);
        if (!root.equals(tree.root())) {
          throw differs(height);
        }
        previous = height;
      }
    }
  }

  private StateTree execute(
      BlockStore store, long height, StateTree before, ChainParameters parameters) {
    return store
        .block(height)
        .map(CommittedBlock::block)
        .flatMap(
            block ->
                store
                    .committee(block.header().committee())
                    .flatMap(committee -> Execution.repeat(before, block, committee, parameters)))
        .orElseThrow(() -> differs(height));
  }

  private StoreDamage differs(long height) {
    return database.damaged(
        BlockKeys.block(height),
        "does not lead to its stored state. If another release of adn ran last, start and stop"
            + " that release once");
  }
}
