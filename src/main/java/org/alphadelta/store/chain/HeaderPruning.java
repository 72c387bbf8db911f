package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.iq80.leveldb.WriteBatch;

/**
 * Deletes the headers of pruned blocks, with their entries in the index by hash and their {@link
 * TreeRecords}. It works in groups of {@link #GROUP} heights.
 *
 * <ul>
 *   <li>A block that {@link BlockPruning} has kept also keeps its header, and the nodes that prove
 *       it under any later header.
 *   <li>Alpha keeps the hashes of each group for ever. A Delta block may refer to any old Alpha
 *       block, and so may the journal.
 * </ul>
 *
 * @param database reads the value of a key
 */
record HeaderPruning(Function<byte[], Optional<byte[]>> database) {
  static final int GROUP = 64;

  /** Returns the height above which the store has every header. */
  long pruned() {
    return number(BlockKeys.PRUNED_HEADERS);
  }

  /** Returns whether the next group ends at or below a height. */
  boolean isDue(long limit) {
    return groupEnd(pruned() + 1) <= limit;
  }

  /**
   * Adds the deletion of the next group to {@code batch}, unless it ends above {@code limit}. Call
   * it once per batch. Returns the size of the headers that it has read, in bytes.
   *
   * @param limit a height up to which earlier batches have pruned the blocks
   * @param headers reads a header that must exist
   */
  long put(WriteBatch batch, long limit, LongFunction<Bytes> headers) {
    if (!isDue(limit)) {
      return 0;
    }
    long first = pruned() + 1;
    long last = groupEnd(first);
    long kept = number(BlockKeys.LAST_KEPT);
    long bytes = 0;
    List<Hash> hashes = new ArrayList<>();
    for (long height = first; height <= last; height++) {
      Bytes stored = headers.apply(height);
      Header header = Header.CODEC.decode(stored).orThrow();
      Hash hash = header.hash();
      if (header.chain().kind() == ChainKind.ALPHA) {
        hashes.add(hash);
      }
      if (database.apply(BlockKeys.block(height)).isPresent()) {
        kept = height;
      } else {
        batch.delete(BlockKeys.header(height)).delete(BlockKeys.heightOf(hash));
      }
      TreeRecords.prune(batch, height, kept);
      bytes += stored.length();
    }
    if (!hashes.isEmpty()) {
      batch.put(hashesOf(last), TreeRecords.pack(hashes));
    }
    batch.put(BlockKeys.LAST_KEPT, BlockKeys.number(kept));
    batch.put(BlockKeys.PRUNED_HEADERS, BlockKeys.number(last));
    return bytes;
  }

  /** Returns the key of the record that has the hash of a block whose header is pruned. */
  static byte[] hashesOf(long height) {
    return BlockKeys.hashes(groupEnd(height));
  }

  /** Returns the hash of a pruned Alpha header. A group that a snapshot began lacks its first. */
  Optional<Hash> hash(long height) {
    List<Hash> group = database.apply(hashesOf(height)).map(TreeRecords::unpack).orElse(List.of());
    return group.reversed().stream().skip(groupEnd(height) - height).findFirst();
  }

  private static long groupEnd(long height) {
    return Math.ceilDiv(height, GROUP) * GROUP;
  }

  private long number(byte[] key) {
    return database.apply(key).map(BlockKeys::number).orElse(0L);
  }
}
