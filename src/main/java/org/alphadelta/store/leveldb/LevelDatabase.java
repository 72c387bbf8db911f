package org.alphadelta.store.leveldb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileDisk;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * A LevelDB whose batches are synced and whose reads are verified. After a failed write it takes no
 * more. Any thread may read, one may write.
 */
public final class LevelDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  private final Path directory;
  private final DB db;
  private final boolean writable;
  private final ReentrantReadWriteLock closing = new ReentrantReadWriteLock();
  private boolean failed;
  private boolean closed;

  private LevelDatabase(Path directory, DB db, boolean writable) {
    this.directory = directory;
    this.db = db;
    this.writable = writable;
  }

  /** Opens a database, and creates it if it is to be written. */
  public static LevelDatabase open(Path directory, boolean writable) {
    if (writable) {
      new FileDisk().mkdirs(directory);
    }
    LevelFiles.lookBeforeOpening(directory).requireUndamaged();
    LevelEngine engine = LevelEngine.current();
    DB db = writable ? engine.open(directory) : engine.openExisting(directory);
    return new LevelDatabase(directory, db, writable);
  }

  public Path directory() {
    return directory;
  }

  public Optional<byte[]> get(byte[] key) {
    return whileOpen(() -> Optional.ofNullable(db.get(key, checked())));
  }

  private static ReadOptions checked() {
    return new ReadOptions().verifyChecksums(true);
  }

  /**
   * Writes one synced batch. After a failure the disk's content is unknown, and nothing more is
   * written.
   *
   * @param filling fills the batch and returns what it wrote
   */
  public <T> T commit(Function<WriteBatch, T> filling) {
    return whileOpen(
        () -> {
          if (!writable || failed) {
            throw new IllegalStateException(
                directory
                    + (failed ? " is out of use after a failed write" : " is open to read only"));
          }
          failed = true;
          try (WriteBatch batch = db.createWriteBatch()) {
            T written = filling.apply(batch);
            db.write(batch, SYNCED);
            failed = false;
            return written;
          } catch (IOException e) {
            throw new IllegalStateException("write to " + directory + " failed", e);
          }
        });
  }

  /** Waits for running reads; later calls are refused. */
  @Override
  public void close() {
    closing.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        db.close();
      }
    } catch (IOException e) {
      throw new DiskFailure("close", directory, e);
    } finally {
      closing.writeLock().unlock();
    }
  }

  /**
   * Guards every use, because LevelDB's native code crashes the process when a closed database is
   * used.
   */
  private <T> T whileOpen(Supplier<T> use) {
    closing.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException(directory + " is closed");
      }
      return use.get();
    } catch (DBException e) {
      throw new IllegalStateException("LevelDB in " + directory + ": " + e.getMessage(), e);
    } finally {
      closing.readLock().unlock();
    }
  }
}
