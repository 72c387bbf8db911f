package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Payload;
import org.iq80.leveldb.WriteBatch;

/**
 * Deletes old blocks from a chain's store, in the same LevelDB batch that writes a new block.
 * {@link HeaderPruning} follows it. Blocks that are needed to prove an upgrade or to verify the
 * journal are kept: every block with a vote on a proposal, every block after which the committee
 * changes, and the block that names the inherited accounts.
 */
final class BlockPruning {
  /** The maximum number of blocks deleted for each new block. */
  private static final int AT_ONCE = 2;

  private final Function<byte[], Optional<byte[]>> database;
  private final BlockRecords blocks;
  private final HeaderPruning headers;
  private final long kept;
  private final long states;

  /**
   * Creates a pruner for one chain's store.
   *
   * @param database reads the value of a key
   */
  BlockPruning(
      Function<byte[], Optional<byte[]>> database, BlockRecords blocks, Retention retention) {
    this.blocks = blocks;
    this.database = database;
    this.headers = new HeaderPruning(database);
    this.states = retention.states();
    // Keep two snapshot intervals, because a joining node may still be syncing from the previous
    // snapshot.
    this.kept =
        retention.blocks() == 0 ? 0 : Math.max(retention.blocks(), 2 * retention.snapshots());
  }

  /**
   * Adds the deletion of blocks that are too old to keep to {@code batch}, the write batch of the
   * new blocks above {@code stored} and up to {@code newest}.
   */
  void put(WriteBatch batch, LevelAccountIndex.Changes index, long stored, long newest) {
    // Only blocks below the old head can be read here, and are out of use.
    long counted = stored - 1 + Math.min(newest - stored + 1, kept);
    int most = Math.toIntExact(AT_ONCE * (newest - stored));
    put(batch, index, counted, most, (long) AT_ONCE * BlockLimits.MAX_BLOCK_BYTES);
  }

  /**
   * Adds the deletion of the oldest blocks to {@code batch}, until one of the limits is reached.
   * Returns the size of the blocks that it has read, in bytes.
   */
  long put(
      WriteBatch batch,
      LevelAccountIndex.Changes index,
      long newest,
      int maxBlocks,
      long maxBytes) {
    long pruned = pruned();
    List<Hash> transactions = new ArrayList<>();
    long until = kept == 0 ? pruned : Math.min(newest - kept, pruned + maxBlocks);
    long height = pruned;
    long bytes = 0;
    while (height < until && bytes < maxBytes) {
      long at = ++height;
      byte[] key = BlockKeys.block(height);
      Optional<byte[]> stored = database.apply(key);
      bytes += stored.map(block -> block.length).orElse(0);
      Optional<Block> old =
          stored.map(
              block -> CommittedBlock.CODEC.decode(blocks.unpack(at, block)).orThrow().block());
      old.ifPresent(index::prune);
      old.filter(block -> !isProof(block))
          .ifPresent(
              block -> {
                block.transactions().forEach(signed -> transactions.add(signed.id()));
                batch.delete(key);
              });
    }
    new PrunedTransactions(database, PrunedTransactions.REMEMBERED).put(batch, transactions);
    if (height > pruned) {
      batch.put(BlockKeys.PRUNED, BlockKeys.number(height));
    }
    return kept == 0
        ? bytes
        : bytes + headers.put(batch, headerLimit(pruned, newest), blocks::header);
  }

  /** A state can be read only while its header is there. */
  private long headerLimit(long pruned, long newest) {
    return Math.min(pruned, newest - states - 1);
  }

  HeaderPruning headers() {
    return headers;
  }

  /** Returns whether the store holds blocks or headers that are too old to keep. */
  boolean isBehind(long newest) {
    // The next block deletes a single group of headers anyway.
    return kept != 0
        && (pruned() < newest - kept
            || headers.isDue(headerLimit(pruned(), newest) - HeaderPruning.GROUP));
  }

  /** Returns the height above which the store has every block. */
  long pruned() {
    return database.apply(BlockKeys.PRUNED).map(BlockKeys::number).orElse(0L);
  }

  private static boolean isProof(Block block) {
    Header header = block.header();
    return !header.nextCommittee().equals(header.committee())
        || header.inherited().isPresent()
        || block.transactions().stream()
            .anyMatch(signed -> signed.transaction().payload() instanceof Payload.CastVote);
  }
}
