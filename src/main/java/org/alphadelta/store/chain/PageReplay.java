package org.alphadelta.store.chain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Execution;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Decides when {@link AccountPages} are written, and restores those that a crash has lost (ADR
 * 162). The pages of a few blocks wait in memory, because their batches hold the changed leaves,
 * from which {@link LostPages} makes the same pages again. Meanwhile, a {@link Mark} beside the
 * blocks tells their absence from damage.
 *
 * <p>The last state on disk and all later blocks are always kept, so neither pruning nor {@link
 * PageCollector} takes anything that a start needs. The block database's write lock guards this
 * class.
 */
final class PageReplay {
  /** A start restores the pages of at most this many blocks. */
  static final int MAX_BLOCKS = 64;

  /** They have at most this many transfers, whose pages take 3 MB among a million accounts. */
  static final int MAX_TRANSFERS = 1_000;

  /**
   * Says that the pages of the newest blocks may be missing.
   *
   * @param saved the height up to which all pages are on disk
   * @param parameters those of all later blocks, only if release 0.3.0 wrote the mark. It stored no
   *     leaves.
   */
  record Mark(long saved, Optional<ChainParameters> parameters) {
    static Mark of(byte[] stored) {
      Bytes parameters = Bytes.between(stored, Long.BYTES, stored.length);
      return new Mark(
          BlockKeys.number(stored),
          parameters.isEmpty()
              ? Optional.empty()
              : Optional.of(ChainParameters.CODEC.decode(parameters).orThrow()));
    }

    byte[] encoded() {
      return Bytes.join(
              List.of(
                  Bytes.of(BlockKeys.number(saved)),
                  parameters.map(ChainParameters::canonical).orElse(Bytes.EMPTY)))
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
   * @param mayWait false to sync the pages in any case
   */
  void put(WriteBatch batch, BlockBatch added, ChainState after, boolean mayWait) {
    long previous = added.first().height() - 1;
    long saved = mark.map(Mark::saved).orElse(previous);
    transfers += added.transactions().size();
    boolean waits =
        mayWait
            && added.height() - saved <= maxBlocks
            && transfers <= MAX_TRANSFERS
            && added.blocks().stream().allMatch(Execution::isRepeatable)
            && (mark.isPresent() || (transfers > 0 && !hasLeftovers(previous)));
    state.put(batch, previous, added.height(), after, waits ? pages::postpone : pages::commit);
    if (!waits) {
      save(batch);
      return;
    }
    byte[] leaves = LostPages.encodeLeaves(after.trees().getFirst().root());
    if (leaves.length > 0) {
      batch.put(BlockKeys.unsavedLeaves(added.height() - saved), leaves);
    }
    if (mark.isEmpty()) {
      mark = Optional.of(new Mark(saved, Optional.empty()));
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
      long head = BlockKeys.number(database.get(BlockKeys.HEAD).orElseThrow());
      long blocks = Math.min(MAX_BLOCKS, head - mark.orElseThrow().saved());
      for (long distance = 1; distance <= blocks; distance++) {
        batch.delete(BlockKeys.unsavedLeaves(distance));
      }
      batch.delete(BlockKeys.UNSAVED);
    }
    mark = Optional.empty();
    transfers = 0;
  }

  /**
   * Restores the missing pages of a store that has just been opened.
   *
   * @throws StoreDamage if they do not have the stored roots. Nothing is written then.
   */
  void recover(StoreFiles files) {
    if (mark.isPresent()) {
      Map<Bytes, byte[]> lost =
          new LostPages(files, database::get, pages::get).restore(mark.orElseThrow());
      pages.postpone(
          batch -> {
            lost.forEach((key, page) -> batch.put(key.toArray(), page));
            return batch;
          });
    }
    save();
  }
}
