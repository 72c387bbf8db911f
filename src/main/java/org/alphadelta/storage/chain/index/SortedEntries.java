package org.alphadelta.storage.chain.index;

import com.google.common.collect.Iterators;
import com.google.common.primitives.Ints;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/**
 * A sorted set of index entries in memory. Thread-safe.
 *
 * <p>The entries lie in one array in the order of their arrival, and the first bits of a key select
 * a short sorted list of offsets. A tree of objects would take three times the memory, and miss the
 * processor's cache on every level. Keys that were chosen to share a list cost a copy of it each,
 * which the size of a run limits.
 */
final class SortedEntries implements Iterable<IndexEntry> {
  private static final int BUCKET_BITS = 12;

  private final int[][] buckets = new int[1 << BUCKET_BITS][];
  private byte[] content = new byte[IndexEntry.BYTES];
  private int length;

  SortedEntries() {
    Arrays.fill(buckets, new int[0]);
  }

  synchronized void add(IndexEntry entry) {
    byte[] encoded = encode(entry);
    int bucket = bucketOf(encoded);
    int[] old = buckets[bucket];
    int at = countBelow(old, encoded, false);
    if (at < old.length && compare(old[at], encoded) == 0) {
      return;
    }
    if (length == content.length) {
      content = Arrays.copyOf(content, 2 * length);
    }
    System.arraycopy(encoded, 0, content, length, IndexEntry.BYTES);
    int[] offsets = Arrays.copyOf(old, old.length + 1);
    System.arraycopy(old, at, offsets, at + 1, old.length - at);
    offsets[at] = length;
    buckets[bucket] = offsets;
    length += IndexEntry.BYTES;
  }

  synchronized int size() {
    return length / IndexEntry.BYTES;
  }

  /** See {@link IndexRun#seek}. */
  synchronized Optional<IndexEntry> seek(IndexEntry target, boolean upwards) {
    byte[] encoded = encode(target);
    for (int bucket = bucketOf(encoded);
        bucket >= 0 && bucket < buckets.length;
        bucket += upwards ? 1 : -1) {
      int[] offsets = buckets[bucket];
      int at =
          upwards ? countBelow(offsets, encoded, false) : countBelow(offsets, encoded, true) - 1;
      if (at >= 0 && at < offsets.length) {
        return Optional.of(decode(offsets[at]));
      }
    }
    return Optional.empty();
  }

  /** Iterates in order over the entries that the set has now. */
  @Override
  public synchronized Iterator<IndexEntry> iterator() {
    return Iterators.transform(Ints.asList(Ints.concat(buckets)).iterator(), this::decode);
  }

  private int countBelow(int[] offsets, byte[] encoded, boolean orEqual) {
    int low = 0;
    int high = offsets.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = compare(offsets[middle], encoded);
      if (order < 0 || (orEqual && order == 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int compare(int offset, byte[] encoded) {
    return Arrays.compareUnsigned(
        content, offset, offset + IndexEntry.BYTES, encoded, 0, IndexEntry.BYTES);
  }

  private static int bucketOf(byte[] encoded) {
    return Ints.fromByteArray(encoded) >>> (Integer.SIZE - BUCKET_BITS);
  }

  /** With the position's sign flipped, the bytes sort as the entries do. */
  private static byte[] encode(IndexEntry entry) {
    byte[] encoded = new byte[IndexEntry.BYTES];
    entry.key().copyTo(encoded, 0);
    ByteBuffer.wrap(encoded).putLong(Hash.LENGTH, entry.position() ^ Long.MIN_VALUE);
    return encoded;
  }

  private synchronized IndexEntry decode(int offset) {
    return new IndexEntry(
        Bytes.copyOfRange(content, offset, offset + Hash.LENGTH),
        ByteBuffer.wrap(content).getLong(offset + Hash.LENGTH) ^ Long.MIN_VALUE);
  }
}
