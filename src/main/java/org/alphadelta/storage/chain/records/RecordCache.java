package org.alphadelta.storage.chain.records;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.core.Bytes;

/**
 * The small records that the store reads with every block, and which of them are absent. LevelDB
 * compacts a table that a few hundred lookups have searched in vain, so without this cache it would
 * merge each new table at once. Thread-safe.
 */
final class RecordCache {
  /** Each block adds three records, which are read when the standard retention drops its state. */
  private static final long MAX_RECORDS = 4 * Retention.STANDARD.states();

  private static final int MAX_HEIGHT_BYTES = 1024;

  private final SequencedMap<Bytes, Optional<Bytes>> records = new LinkedHashMap<>();

  /** The number of writes that have begun. */
  private long begun;

  /** Equals {@link #begun} unless a write is under way or has failed. */
  private long ended;

  /** Returns a record from the cache, or else from the database. */
  Optional<byte[]> get(byte[] key, Function<byte[], Optional<byte[]>> database) {
    if (!isCacheable(key, 0)) {
      return database.apply(key);
    }
    Bytes name = Bytes.of(key);
    long version;
    synchronized (this) {
      if (records.containsKey(name)) {
        return records.get(name).map(Bytes::toArray);
      }
      version = ended;
    }
    Optional<byte[]> value = database.apply(key);
    putIfCurrent(version, Map.of(name, value.map(Bytes::of)));
    return value;
  }

  /** Returns whether the cache takes a record with this key and a value of this size. */
  static boolean isCacheable(byte[] key, int bytes) {
    return BlockKeys.isSingleton(key)
        || (BlockKeys.isPerHeightStateKey(key) && bytes <= MAX_HEIGHT_BYTES);
  }

  /**
   * Forgets the records that a write is about to change, and returns the version that the database
   * will have. Writes must not overlap.
   */
  synchronized long invalidateForWrite(Set<Bytes> keys) {
    keys.forEach(records::remove);
    return ++begun;
  }

  /** Adds records that the database had at this version, unless another write has begun since. */
  synchronized void putIfCurrent(long version, Map<Bytes, Optional<Bytes>> values) {
    if (version != begun) {
      return;
    }
    ended = version;
    values.forEach(
        (key, value) -> {
          if (isCacheable(key.toArray(), value.map(Bytes::length).orElse(0))) {
            records.put(key, value);
          }
        });
    while (records.size() > MAX_RECORDS) {
      records.pollFirstEntry();
    }
  }

  synchronized void clear() {
    records.clear();
  }
}
