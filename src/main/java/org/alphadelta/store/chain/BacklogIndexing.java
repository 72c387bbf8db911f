package org.alphadelta.store.chain;

import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;
import org.iq80.leveldb.WriteBatch;

/**
 * Indexes the blocks that a store received while its index by account was off. It works in small
 * batches, so that a new block waits for one batch at most. After a restart it continues where it
 * stopped.
 */
record BacklogIndexing(CheckedRecords database, LevelAccountIndex index, BlockRecords blocks) {
  private static final int BATCH_BLOCKS = 500;
  private static final int BATCH_TRANSACTIONS = 1_000;

  boolean isDue() {
    return head() > index.height();
  }

  /** Blocks until the index has reached the head. From then on, each new block extends it. */
  void run() {
    while (isDue()) {
      database.commit(this::fill);
    }
  }

  private WriteBatch fill(WriteBatch batch) {
    LevelAccountIndex.Changes changes = index.in(batch);
    long last = Math.min(head(), index.height() + BATCH_BLOCKS);
    int transactions = 0;
    for (long at = index.height() + 1; at <= last && transactions < BATCH_TRANSACTIONS; at++) {
      byte[] key = BlockKeys.block(at);
      byte[] stored = database.get(key).orElseThrow(() -> database.damaged(key, "is missing"));
      Block block = CommittedBlock.CODEC.decode(blocks.unpack(at, stored)).orThrow().block();
      changes.add(block);
      transactions += block.transactions().size();
    }
    return batch;
  }

  private long head() {
    return database.get(BlockKeys.HEAD).map(BlockKeys::number).orElse(0L);
  }
}
