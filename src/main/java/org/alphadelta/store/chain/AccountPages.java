package org.alphadelta.store.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.iq80.leveldb.WriteBatch;

/**
 * The LevelDB that holds the records of a chain's accounts tree, and nothing else (ADR 162). Their
 * keys ascend, so LevelDB moves their tables down without merging them, and a new chain can share
 * the tables through hard links. {@link PageCollector} frees the space of obsolete records.
 *
 * <p>New pages may wait in memory ({@link PageReplay}). They are not written without a sync
 * instead, because LevelDB does not sync a log when it begins the next, so a power cut could leave
 * a hole. Any thread may read, but only one may add pages.
 */
final class AccountPages {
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

  private final CheckedRecords records;

  /** The pages that are not on disk yet, by key, in the order of their numbers. */
  private final Map<Bytes, byte[]> waiting = Collections.synchronizedMap(new LinkedHashMap<>());

  AccountPages(CheckedRecords records) {
    this.records = records;
  }

  /** Returns the pages that are on disk. */
  CheckedRecords records() {
    return records;
  }

  /** Returns a page from memory or from disk. The caller must not change it. */
  Optional<byte[]> get(byte[] key) {
    return Optional.ofNullable(waiting.get(Bytes.of(key))).or(() -> records.get(key));
  }

  /** Keeps the pages that {@code filling} adds in memory until the next {@link #commit}. */
  <T> T postpone(Function<WriteBatch, T> filling) {
    return filling.apply(batchInto(waiting));
  }

  /** Returns a batch that only collects pages. */
  static WriteBatch batchInto(Map<Bytes, byte[]> pages) {
    return new WriteBatch() {
      @Override
      public WriteBatch put(byte[] key, byte[] page) {
        pages.put(Bytes.of(key), page);
        return this;
      }

      @Override
      public WriteBatch delete(byte[] key) {
        throw new UnsupportedOperationException("only a collection deletes pages");
      }

      @Override
      public void close() {}
    };
  }

  /** Writes the waiting pages and those that {@code filling} adds, in one synced batch. */
  <T> T commit(Function<WriteBatch, T> filling) {
    T result =
        records.commit(
            batch -> {
              waiting.forEach((key, page) -> batch.put(key.toArray(), page));
              return filling.apply(batch);
            });
    waiting.clear();
    return result;
  }

  void flush() {
    if (!waiting.isEmpty()) {
      commit(batch -> batch);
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
