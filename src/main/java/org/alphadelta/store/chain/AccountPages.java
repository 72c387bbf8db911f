package org.alphadelta.store.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;

/**
 * The LevelDB that holds the records of a chain's accounts tree, and nothing else (ADR 162). Their
 * keys ascend, so LevelDB moves their tables down without merging them, and a new chain can share
 * the tables through hard links. {@link PageCollector} frees the space of obsolete records.
 */
record AccountPages(CheckedRecords records) {
  /** The key of the last {@link Sweep}. No page has the number 0. */
  static final byte[] SWEEP = key(0);

  private static final Bytes PREFIX = Bytes.between(SWEEP, 0, SWEEP.length - Long.BYTES);

  /**
   * What the last collection of garbage has found.
   *
   * @param limit the root's number in the oldest state that it kept, apart from the pinned states
   * @param live the number of pages that were in use
   */
  record Sweep(long limit, long live) {
    static Sweep of(Optional<byte[]> stored) {
      return stored
          .map(ByteBuffer::wrap)
          .map(bytes -> new Sweep(bytes.getLong(), bytes.getLong()))
          .orElse(new Sweep(0, 0));
    }

    byte[] encoded() {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(limit).putLong(live).array();
    }
  }

  static byte[] key(long number) {
    return BlockKeys.stateNode(LevelState.ACCOUNTS, number);
  }

  /** Returns the numbers of at most {@code most} stored pages, ascending from {@code first}. */
  List<Long> numbers(long first, int most) {
    return records.keys(PREFIX, Bytes.of(key(first)), most).stream()
        .map(Bytes::toArray)
        .map(key -> BlockKeys.number(Arrays.copyOfRange(key, PREFIX.length(), key.length)))
        .toList();
  }

  /** Returns the highest number of a page, or 0. The Java engine cannot seek backwards. */
  long lastNumber() {
    long last = 0;
    for (long step = 1L << 62; step > 0; step >>= 1) {
      last += numbers(last + step, 1).isEmpty() ? 0 : step;
    }
    return last;
  }
}
