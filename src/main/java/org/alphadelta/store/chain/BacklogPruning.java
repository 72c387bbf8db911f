package org.alphadelta.store.chain;

import java.util.function.LongSupplier;

/**
 * Frees the disk space of the old blocks that a store holds when {@code adn.ledger.keep-blocks} is
 * switched on or lowered. It deletes them in small batches, so that a new block waits for one batch
 * at most. It also has LevelDB compact their keys, because deleting alone frees no space. After a
 * restart it continues where it stopped.
 *
 * @param newest returns the height of the store's newest block
 */
record BacklogPruning(CheckedRecords database, BlockPruning pruning, LongSupplier newest) {
  private static final int BATCH_BLOCKS = 500;
  private static final int BATCH_BYTES = 512 * 1024;

  /**
   * One compaction covers about this many bytes of deleted blocks. That bounds the time for which
   * it delays closing the store, and keeps deletions from piling up until LevelDB stalls all
   * writes.
   */
  private static final long COMPACTION_BYTES = 16L << 20;

  private static final int HASH_PREFIXES = 256;

  boolean isDue() {
    return pruning.isBehind(newest.getAsLong()) || database.get(BlockKeys.BACKLOG).isPresent();
  }

  /** Blocks until the backlog is deleted and its space is free. */
  void run() {
    long compacted = 0;
    while (pruning.isBehind(newest.getAsLong())) {
      long until = deletedBytes() + COMPACTION_BYTES;
      while (pruning.isBehind(newest.getAsLong()) && deletedBytes() < until) {
        deleteBatch();
      }
      compacted = compactBlocksAfter(compacted);
    }
    compactBlocksAfter(compacted);
    compactIndexes();
    database.compact(BlockKeys.prunedTransaction(0), BlockKeys.prunedTransaction(Long.MAX_VALUE));
    database.commit(batch -> batch.delete(BlockKeys.BACKLOG));
  }

  private void deleteBatch() {
    long before = deletedBytes();
    LevelAccountIndex index = new LevelAccountIndex(database::get, database::damaged);
    database.commit(
        batch -> {
          long bytes =
              pruning.put(batch, index.in(batch), newest.getAsLong(), BATCH_BLOCKS, BATCH_BYTES);
          return batch.put(BlockKeys.BACKLOG, BlockKeys.number(before + bytes));
        });
  }

  private long deletedBytes() {
    return database.get(BlockKeys.BACKLOG).map(BlockKeys::number).orElse(0L);
  }

  /** Returns the height up to which blocks and headers are now compacted. */
  private long compactBlocksAfter(long height) {
    long headers = pruning.headers().pruned();
    database.compact(BlockKeys.block(height), BlockKeys.block(pruning.pruned()));
    database.compact(BlockKeys.header(height), BlockKeys.header(headers));
    database.compact(BlockKeys.subtrees(height), BlockKeys.subtrees(headers));
    return headers;
  }

  /** Ids and keys are random, so the deleted entries are spread over the whole of each index. */
  private void compactIndexes() {
    int slices = Math.clamp(deletedBytes() / COMPACTION_BYTES, 1, HASH_PREFIXES);
    for (int slice = 0; slice < slices; slice++) {
      BlockKeys.indexes(slice * HASH_PREFIXES / slices, (slice + 1) * HASH_PREFIXES / slices - 1)
          .forEach(range -> database.compact(range.getFirst(), range.getLast()));
    }
  }
}
