package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.Payload;

/**
 * Deletes old blocks in three steps, each of which is durable before the next.
 *
 * <ol>
 *   <li>Blocks are given up. Those that prove an upgrade or verify the journal are copied to
 *       LevelDB: every block with a vote on a proposal, every block after which the committee
 *       changes, and the block that names the inherited accounts.
 *   <li>Headers are given up when their states are, in groups of {@link #GROUP}. LevelDB gets the
 *       tree nodes that prove the copied blocks, and all hashes of Alpha, because a Delta block or
 *       the journal may refer to any old Alpha block.
 *   <li>A segment is deleted once all of its headers are given up.
 * </ol>
 *
 * <p>Thread-safe. Appends and reads go on meanwhile.
 */
final class BlockPruning implements AutoCloseable {
  static final int GROUP = 64;

  private static final int HEADERS_AT_ONCE = 64 * GROUP;

  private final CheckedRecords database;
  private final BlockReader blocks;
  private final Retention retention;
  private final LongConsumer beforePruning;
  private final Lock running = new ReentrantLock();
  private volatile boolean isClosed;

  /** Creates a pruner that tells {@code beforePruning} up to which block it is about to prune. */
  BlockPruning(
      CheckedRecords database,
      BlockReader blocks,
      Retention retention,
      LongConsumer beforePruning) {
    this.database = database;
    this.blocks = blocks;
    this.retention = retention;
    this.beforePruning = beforePruning;
  }

  /** Returns whether {@link #run} has work. This is cheap enough to call for every block. */
  boolean isDue(long newest) {
    return !isClosed
        && newest > 0
        && (blocksDue(newest) > pruned()
            || headersDue(newest) > prunedHeaders()
            || !blocks.segments().closedUpTo(prunedHeaders()).isEmpty());
  }

  /** Blocks until nothing is due, or until {@link #close}. */
  void run(LongSupplier height) {
    running.lock();
    try {
      for (long newest = height.getAsLong(); isDue(newest); newest = height.getAsLong()) {
        // The later steps come first, because they free the space that the earlier ones need.
        List<Long> unused = blocks.segments().closedUpTo(prunedHeaders());
        if (!unused.isEmpty()) {
          blocks.segments().delete(unused);
        } else if (headersDue(newest) > prunedHeaders()) {
          pruneHeaders(headersDue(newest));
        } else {
          pruneBlocks(blocksDue(newest));
        }
      }
    } finally {
      running.unlock();
    }
  }

  /** A step is one segment, or a part of one that was written when more blocks were kept. */
  private long blocksDue(long newest) {
    long pruned = pruned();
    long limit = retention.blocks() == 0 ? 0 : newest - retention.keptBlocks();
    return blocks
        .segments()
        .lastOfClosed(pruned + 1)
        .filter(last -> last <= limit)
        .orElse(limit - pruned >= retention.segmentBlocks() ? limit : pruned);
  }

  private long headersDue(long newest) {
    long limit = retention.blocks() == 0 ? 0 : Math.min(pruned(), newest - retention.states() - 1);
    return Math.min(limit, prunedHeaders() + HEADERS_AT_ONCE) / GROUP * GROUP;
  }

  private void pruneBlocks(long last) {
    beforePruning.accept(last);
    for (long height = pruned() + 1; height <= last; height++) {
      if (isProof(read(height, false).block())) {
        keep(read(height, true));
      }
    }
    database.commit(batch -> batch.put(BlockKeys.PRUNED, BlockKeys.number(last)));
  }

  private CommittedBlock read(long height, boolean withCertificate) {
    return CommittedBlock.CODEC
        .decode(blocks.encoded(height, withCertificate).orElseThrow())
        .orThrow();
  }

  private void keep(CommittedBlock proof) {
    Block block = proof.block();
    byte[] record =
        proof
            .certified()
            .map(own -> BlockRecords.pack(own, blocks.records().members(block.header())))
            .orElseGet(() -> BlockRecords.pack(block));
    database.commit(
        batch -> {
          BlockIndexes.keep(batch, block);
          batch.put(BlockKeys.header(block.height()), block.header().canonical().toArray());
          return batch.put(BlockKeys.block(block.height()), record);
        });
  }

  private void pruneHeaders(long last) {
    long lastKept = blocks.number(BlockKeys.LAST_KEPT);
    Map<Long, Bytes> nodes = new TreeMap<>();
    List<Long> obsolete = new ArrayList<>();
    Map<Long, List<Hash>> groups = new TreeMap<>();
    for (long height = prunedHeaders() + 1; height <= last; height++) {
      SegmentRecord record = blocks.summary(height).orElseThrow();
      Header header = Header.CODEC.decode(record.header()).orThrow();
      if (header.chain().kind() == ChainKind.ALPHA) {
        groups.computeIfAbsent(groupEnd(height), end -> new ArrayList<>()).add(header.hash());
      }
      if (database.get(BlockKeys.block(height)).isPresent()) {
        lastKept = height;
      }
      nodes.put(height, record.subtrees());
      for (long replaced : TreeRecords.replacedBy(height, lastKept)) {
        if (nodes.remove(replaced) == null) {
          obsolete.add(replaced);
        }
      }
    }
    byte[] kept = BlockKeys.number(lastKept);
    database.commit(
        batch -> {
          obsolete.forEach(height -> batch.delete(BlockKeys.subtrees(height)));
          nodes.forEach(
              (height, packed) -> batch.put(BlockKeys.subtrees(height), packed.toArray()));
          groups.forEach((end, hashes) -> batch.put(hashesOf(end), TreeRecords.pack(hashes)));
          batch.put(BlockKeys.LAST_KEPT, kept);
          return batch.put(BlockKeys.PRUNED_HEADERS, BlockKeys.number(last));
        });
  }

  /** Returns the height above which the store has every block. */
  long pruned() {
    return blocks.number(BlockKeys.PRUNED);
  }

  private long prunedHeaders() {
    return blocks.number(BlockKeys.PRUNED_HEADERS);
  }

  /** Returns the key of the record that has the hash of a block whose header is pruned. */
  static byte[] hashesOf(long height) {
    return BlockKeys.hashes(groupEnd(height));
  }

  /**
   * Finds a hash in its {@link #hashesOf} record. A group that a snapshot began lacks its first.
   */
  static Optional<Hash> hashIn(byte[] group, long height) {
    return TreeRecords.unpack(group).reversed().stream()
        .skip(groupEnd(height) - height)
        .findFirst();
  }

  private static long groupEnd(long height) {
    return Math.ceilDiv(height, GROUP) * GROUP;
  }

  private static boolean isProof(Block block) {
    return block.header().endsEpoch()
        || block.header().inherited().isPresent()
        || block.transactions().stream()
            .anyMatch(signed -> signed.transaction().payload() instanceof Payload.CastVote);
  }

  /** Waits for the current step, and prevents further ones. */
  @Override
  public void close() {
    isClosed = true;
    running.lock();
    running.unlock();
  }
}
