package org.alphadelta.core.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.alphadelta.core.Hash;

/**
 * A growing set of hashes in two flat arrays, with open addressing. A {@code HashSet} would keep
 * four objects for each hash, which the garbage collector copies several times. Not thread-safe.
 */
final class PackedHashes {
  private static final int FIRST_CAPACITY = 16;

  /** Random, so that nobody can search for hashes that share a slot (multiply-shift hashing). */
  private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

  private byte[] hashes = new byte[FIRST_CAPACITY * Hash.LENGTH];

  /**
   * The offset in {@link #hashes} at which each slot's hash ends, or 0. At most half are in use.
   */
  private int[] ends = new int[2 * FIRST_CAPACITY];

  private int size;

  int size() {
    return size;
  }

  boolean contains(Hash hash) {
    return ends[findSlot(hash.bytes().toArray(), 0)] != 0;
  }

  /** Adds a hash that the set does not contain. */
  void add(Hash hash) {
    if (2 * size == ends.length) {
      hashes = Arrays.copyOf(hashes, 2 * hashes.length);
      ends = new int[2 * ends.length];
      for (int i = 0; i < size; i++) {
        assignSlot(i * Hash.LENGTH);
      }
    }
    int offset = size++ * Hash.LENGTH;
    hash.bytes().copyTo(hashes, offset);
    assignSlot(offset);
  }

  /** Empties the set, and keeps its arrays. */
  void clear() {
    Arrays.fill(ends, 0);
    size = 0;
  }

  private void assignSlot(int offset) {
    ends[findSlot(hashes, offset)] = offset + Hash.LENGTH;
  }

  /** Returns the slot of the hash at this offset of {@code source}, or the free slot for it. */
  private int findSlot(byte[] source, int offset) {
    int mask = ends.length - 1;
    int slot =
        (int)
            ((ByteBuffer.wrap(source).getLong(offset) * multiplier)
                >>> Long.numberOfLeadingZeros(mask));
    while (ends[slot] != 0
        && !Arrays.equals(
            hashes, ends[slot] - Hash.LENGTH, ends[slot], source, offset, offset + Hash.LENGTH)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }
}
