package org.alphadelta.storage.chain;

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
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.storage.chain.index.BlockIndexes;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.segments.SegmentRecord;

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
        && (blockPruneTarget(newest) > prunedHeight()
            || headerPruneTarget(newest) > prunedHeaderHeight()
            || !blocks.segments().closedSegmentsUpTo(prunedHeaderHeight()).isEmpty());
  }

  /** Blocks until nothing is due, and returns true, or until {@link #close}. */
  boolean run(LongSupplier height) {
    running.lock();
    try {
      for (long newest = height.getAsLong(); isDue(newest); newest = height.getAsLong()) {
        // The later steps come first, because they free the space that the earlier ones need.
        List<Long> unused = blocks.segments().closedSegmentsUpTo(prunedHeaderHeight());
        if (!unused.isEmpty()) {
          blocks.segments().delete(unused);
        } else if (headerPruneTarget(newest) > prunedHeaderHeight()) {
          pruneHeaders(headerPruneTarget(newest));
        } else {
          pruneBlocks(blockPruneTarget(newest));
        }
      }
      return !isClosed;
    } finally {
      running.unlock();
    }
  }

  /** A step is one segment, or a part of one that was written when more blocks were kept. */
  private long blockPruneTarget(long newest) {
    long pruned = prunedHeight();
    long limit = retention.blocks() == 0 ? 0 : newest - retention.keptBlocks();
    return blocks
        .segments()
        .findClosedSegmentEnd(pruned + 1)
        .filter(last -> last <= limit)
        .orElse(limit - pruned >= retention.segmentBlocks() ? limit : pruned);
  }

  private long headerPruneTarget(long newest) {
    long limit =
        retention.blocks() == 0 ? 0 : Math.min(prunedHeight(), newest - retention.states() - 1);
    return Math.min(limit, prunedHeaderHeight() + HEADERS_AT_ONCE) / GROUP * GROUP;
  }

  private void pruneBlocks(long last) {
    beforePruning.accept(last);
    for (long height = prunedHeight() + 1; height <= last; height++) {
      if (isKeptAsProof(read(height, false).block())) {
        keepProofBlockInLevelDb(read(height, true));
      }
    }
    database.commit(batch -> batch.put(BlockKeys.PRUNED, BlockKeys.encodeNumber(last)));
  }

  private CommittedBlock read(long height, boolean withCertificate) {
    return CommittedBlock.CODEC
        .decode(blocks.readEncodedBlock(height, withCertificate).orElseThrow())
        .orThrow();
  }

  private void keepProofBlockInLevelDb(CommittedBlock proof) {
    Block block = proof.block();
    byte[] record =
        proof
            .toCertified()
            .map(own -> BlockRecords.pack(own, blocks.records().readCommitteeKeys(block.header())))
            .orElseGet(() -> BlockRecords.pack(block));
    database.commit(
        batch -> {
          BlockIndexes.putPermanentEntries(batch, block);
          batch.put(BlockKeys.header(block.height()), block.header().canonical().toArray());
          return batch.put(BlockKeys.block(block.height()), record);
        });
  }

  private void pruneHeaders(long last) {
    long lastKept = blocks.readNumber(BlockKeys.LAST_KEPT);
    Map<Long, Bytes> nodes = new TreeMap<>();
    List<Long> obsolete = new ArrayList<>();
    Map<Long, List<Hash>> groups = new TreeMap<>();
    for (long height = prunedHeaderHeight() + 1; height <= last; height++) {
      SegmentRecord record = blocks.readRecordWithoutTransactions(height).orElseThrow();
      Header header = Header.CODEC.decode(record.header()).orThrow();
      if (header.chain().kind() == ChainKind.ALPHA) {
        groups.computeIfAbsent(groupEnd(height), end -> new ArrayList<>()).add(header.hash());
      }
      if (database.get(BlockKeys.block(height)).isPresent()) {
        lastKept = height;
      }
      nodes.put(height, record.subtrees());
      for (long replaced : TreeRecords.heightsObsoletedBy(height, lastKept)) {
        if (nodes.remove(replaced) == null) {
          obsolete.add(replaced);
        }
      }
    }
    byte[] kept = BlockKeys.encodeNumber(lastKept);
    database.commit(
        batch -> {
          obsolete.forEach(height -> batch.delete(BlockKeys.subtrees(height)));
          nodes.forEach(
              (height, packed) -> batch.put(BlockKeys.subtrees(height), packed.toArray()));
          groups.forEach((end, hashes) -> batch.put(hashGroupKey(end), TreeRecords.pack(hashes)));
          batch.put(BlockKeys.LAST_KEPT, kept);
          return batch.put(BlockKeys.PRUNED_HEADERS, BlockKeys.encodeNumber(last));
        });
  }

  /** Returns the height above which the store has every block. */
  long prunedHeight() {
    return blocks.readNumber(BlockKeys.PRUNED);
  }

  private long prunedHeaderHeight() {
    return blocks.readNumber(BlockKeys.PRUNED_HEADERS);
  }

  /** Returns the key of the record that has the hash of a block whose header is pruned. */
  static byte[] hashGroupKey(long height) {
    return BlockKeys.prunedHashes(groupEnd(height));
  }

  /**
   * Finds a hash in its {@link #hashGroupKey} record. A group that a snapshot began lacks its
   * first.
   */
  static Optional<Hash> findHashInGroup(byte[] group, long height) {
    return TreeRecords.unpack(group).reversed().stream()
        .skip(groupEnd(height) - height)
        .findFirst();
  }

  private static long groupEnd(long height) {
    return Math.ceilDiv(height, GROUP) * GROUP;
  }

  private static boolean isKeptAsProof(Block block) {
    return block.header().changesCommittee()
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
