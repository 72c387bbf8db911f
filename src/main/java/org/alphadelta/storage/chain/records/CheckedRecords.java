package org.alphadelta.storage.chain.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelDatabase;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.WriteBatch;

/**
 * The records of a chain's LevelDB, verified on every read. LevelDB's own checksums are not enough:
 * the Java engine ignores them, and gives damaged data a correct checksum when it compacts.
 *
 * <ul>
 *   <li>Each value ends with the CRC-32C of its key and content (4 bytes, big endian). This reveals
 *       a changed value, and a value that appears under another key.
 *   <li>The same batch writes that checksum as a second record, the <em>witness</em>, in a distant
 *       key range. This reveals a lost record, an older value and a deleted record that reappears.
 * </ul>
 *
 * <p>State tree nodes have no witness, because their parent names them and holds their hash. Any
 * thread may read or write. Source: docs/design.md#checked-records.
 */
public final class CheckedRecords implements AutoCloseable {
  private static final int CHECKSUM = Integer.BYTES;

  private final LevelDatabase database;
  private final Consumer<StoreDamage> found;
  private final RecordCache cache = new RecordCache();

  /** A value with its checksum, and its witness, as LevelDB returned them. */
  private record Reading(Optional<byte[]> value, Optional<byte[]> witness) {
    boolean isAbsent() {
      return value.isEmpty() && witness.isEmpty();
    }

    boolean matchesChecksumCopy() {
      return value.isPresent()
          && witness.filter(sum -> Arrays.equals(sum, checksumIn(value.get()))).isPresent();
    }
  }

  private CheckedRecords(LevelDatabase database, Consumer<StoreDamage> found) {
    this.database = database;
    this.found = found;
  }

  /**
   * Opens a database, and creates it if it does not exist.
   *
   * @param found receives each damage that a read finds, on the reading thread, before it is thrown
   */
  public static CheckedRecords open(
      Path directory, LevelEngine.Tuning tuning, Consumer<StoreDamage> found) {
    return new CheckedRecords(LevelDatabase.open(directory, tuning), found);
  }

  public Path directory() {
    return database.directory();
  }

  /**
   * Returns the value that was last written for a key, or empty if there is none.
   *
   * @throws StoreDamage if the record or its witness is damaged
   */
  public Optional<byte[]> get(byte[] key) {
    return cache.get(key, this::read);
  }

  private Optional<byte[]> read(byte[] key) {
    try {
      if (!BlockKeys.hasChecksumCopy(key)) {
        return database
            .readConsistently(get -> get.apply(key), Optional::isPresent)
            .map(stored -> verifyAndStripChecksum(directory(), key, stored));
      }
      Reading reading =
          database.readConsistently(
              get -> new Reading(get.apply(key), get.apply(BlockKeys.checksumCopy(key))),
              Reading::matchesChecksumCopy);
      Optional<byte[]> content =
          reading.value().map(stored -> verifyAndStripChecksum(directory(), key, stored));
      if (!reading.matchesChecksumCopy() && !reading.isAbsent()) {
        throw damageError(
            directory(),
            key,
            content.isEmpty() ? "is missing" : "does not match the second copy of its checksum");
      }
      return content;
    } catch (StoreDamage damage) {
      found.accept(damage);
      throw damage;
    }
  }

  /** Like {@link LevelDatabase#listKeys}. Only {@link #get} shows that such a record is sound. */
  public List<Bytes> listKeys(Bytes prefix, Bytes first, int limit) {
    return database.listKeys(prefix, first, limit);
  }

  /** Reports damage that the caller found in a record, and returns the exception to throw. */
  public StoreDamage reportDamagedRecord(byte[] key, String what) {
    return reportDamage(damageError(directory(), key, what));
  }

  /** Like {@link #reportDamagedRecord}, for any file of the store. */
  public StoreDamage reportDamage(StoreDamage damage) {
    found.accept(damage);
    return damage;
  }

  /** Like {@link LevelDatabase#commit}. The batch copies the keys and values that it is given. */
  public <T> T commit(Function<WriteBatch, T> filling) {
    Map<Bytes, Optional<Bytes>> cached = new LinkedHashMap<>();
    AtomicLong version = new AtomicLong();
    T result =
        database.commit(
            batch -> {
              T filled = filling.apply(new Batch(batch, cached));
              version.set(cache.invalidateForWrite(cached.keySet()));
              return filled;
            });
    cache.putIfCurrent(version.get(), cached);
    return result;
  }

  /** Like {@link LevelDatabase#compact}, for the records in a key range and their witnesses. */
  public void compact(byte[] first, byte[] last) {
    database.compact(first, last);
    if (BlockKeys.hasChecksumCopy(first)) {
      database.compact(BlockKeys.checksumCopy(first), BlockKeys.checksumCopy(last));
    }
  }

  public boolean releaseIfUnused() {
    boolean released = database.releaseIfUnused();
    if (released) {
      cache.clear();
    }
    return released;
  }

  @Override
  public void close() {
    database.close();
    cache.clear();
  }

  /**
   * Verifies a stored value and returns it without its checksum.
   *
   * @throws StoreDamage if the checksum is not that of this key and value
   */
  public static byte[] verifyAndStripChecksum(Path directory, byte[] key, byte[] stored) {
    byte[] content = Arrays.copyOf(stored, Math.max(0, stored.length - CHECKSUM));
    if (!Arrays.equals(checksumIn(stored), checksum(key, content))) {
      throw damageError(directory, key, "does not match its checksum");
    }
    return content;
  }

  /** Returns the checksum at the end of a stored value, or all of a value that is too short. */
  public static byte[] checksumIn(byte[] stored) {
    return Arrays.copyOfRange(stored, Math.max(0, stored.length - CHECKSUM), stored.length);
  }

  public static byte[] checksum(byte[] key, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(content);
    return ByteBuffer.allocate(CHECKSUM).putInt((int) crc.getValue()).array();
  }

  public static StoreDamage damageError(Path directory, byte[] key, String what) {
    return new StoreDamage(
        directory, 0, BlockKeys.describe(key) + " " + what + "; see docs/monitoring/damage.md");
  }

  /**
   * Adds checksums and witnesses to a batch. It passes on only new arrays, because the Java engine
   * keeps the arrays that it is given.
   *
   * @param cached receives the changes that concern the {@link RecordCache}
   */
  private record Batch(WriteBatch batch, Map<Bytes, Optional<Bytes>> cached) implements WriteBatch {
    @Override
    public WriteBatch put(byte[] key, byte[] value) {
      if (RecordCache.isCacheable(key, 0)) {
        cached.put(Bytes.of(key), Optional.of(Bytes.of(value)));
      }
      byte[] checksum = checksum(key, value);
      batch.put(
          key.clone(),
          ByteBuffer.allocate(value.length + CHECKSUM).put(value).put(checksum).array());
      if (BlockKeys.hasChecksumCopy(key)) {
        batch.put(BlockKeys.checksumCopy(key), checksum);
      }
      return this;
    }

    @Override
    public WriteBatch delete(byte[] key) {
      if (RecordCache.isCacheable(key, 0)) {
        cached.put(Bytes.of(key), Optional.empty());
      }
      batch.delete(key.clone());
      if (BlockKeys.hasChecksumCopy(key)) {
        batch.delete(BlockKeys.checksumCopy(key));
      }
      return this;
    }

    @Override
    public void close() throws IOException {
      batch.close();
    }
  }
}
