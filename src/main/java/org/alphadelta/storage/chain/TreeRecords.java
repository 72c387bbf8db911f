package org.alphadelta.storage.chain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.iq80.leveldb.WriteBatch;

/**
 * Stores the nodes of a chain's {@link BlockTree}. Each block has one record with the hashes that
 * it {@linkplain BlockTree#subtreesCompletedBy completes}, which take 64 bytes on average.
 */
public final class TreeRecords {
  private TreeRecords() {}

  /** Returns the records of the next blocks. {@code stored} reads an earlier record. */
  static List<Bytes> computeRecords(List<Block> blocks, LongFunction<List<Hash>> stored) {
    Map<Long, List<Hash>> known = new HashMap<>();
    List<Bytes> records = new ArrayList<>();
    for (Block block : blocks) {
      List<Hash> roots =
          BlockTree.subtreesCompletedBy(
              new BlockId(block.height(), block.hash()),
              end -> known.computeIfAbsent(end, stored::apply));
      known.put(block.height(), roots);
      records.add(Bytes.of(pack(roots)));
    }
    return records;
  }

  /** Adds the records of a snapshot's ancestors to a batch, and returns that of its block. */
  static Bytes putSnapshotAncestors(WriteBatch batch, BlockTree ancestors, Header header) {
    LongFunction<List<Hash>> frontier = end -> List.of(ancestors.subtreeEndingAt(end));
    BlockTree.subtreeEndHeights(ancestors.height())
        .forEach(end -> batch.put(BlockKeys.subtrees(end), pack(frontier.apply(end))));
    return Bytes.of(pack(BlockTree.subtreesCompletedBy(BlockId.of(header), frontier)));
  }

  /**
   * Returns the heights whose records no proof needs once the header at {@code height} is pruned.
   * Each subtree that this block completes replaces its left half, unless a kept block lies in it.
   *
   * @param lastKept the newest kept block up to {@code height}, or 0
   */
  static List<Long> heightsObsoletedBy(long height, long lastKept) {
    List<Long> replaced = new ArrayList<>();
    for (long half = 1;
        half < Long.lowestOneBit(height) && lastKept <= height - 2 * half;
        half *= 2) {
      replaced.add(height - half);
    }
    return replaced;
  }

  public static byte[] pack(List<Hash> hashes) {
    return Bytes.join(hashes.stream().map(Hash::bytes).toList()).toArray();
  }

  static List<Hash> unpack(byte[] record) {
    return IntStream.range(0, record.length / Hash.LENGTH)
        .mapToObj(i -> new Hash(Bytes.copyOfRange(record, i * Hash.LENGTH, (i + 1) * Hash.LENGTH)))
        .toList();
  }
}
