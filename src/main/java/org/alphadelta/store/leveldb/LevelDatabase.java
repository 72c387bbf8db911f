package org.alphadelta.store.leveldb;

import static com.google.common.base.Preconditions.checkState;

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
 * A LevelDB that syncs every batch and verifies checksums on every read. After a failed write it
 * refuses further writes. Any thread may read, but only one may write.
 */
public final class LevelDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  private final Path directory;
  private final DB db;

  private final ReentrantReadWriteLock closing = new ReentrantReadWriteLock();
  private boolean failed;
  private boolean closed;

  private LevelDatabase(Path directory, DB db) {
    this.directory = directory;
    this.db = db;
  }

  /** Verifies and opens a database, and creates it if it does not exist. */
  public static LevelDatabase open(Path directory) {
    new FileDisk().mkdirs(directory);
    LevelFiles.checkBeforeOpening(directory).requireUndamaged();
    return new LevelDatabase(directory, LevelEngine.current().open(directory));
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
   * Writes one batch and syncs it. After a failure all later writes are refused, because the
   * content on disk is unknown.
   *
   * @param filling fills the batch; its result is returned
   */
  public <T> T commit(Function<WriteBatch, T> filling) {
    return whileOpen(
        () -> {
          checkState(!failed, "%s refuses writes because an earlier write failed", directory);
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

  /** Waits for running reads and closes the database. Later calls are refused. */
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
   * Runs an operation under the close lock, because LevelDB's native code crashes the process if a
   * closed database is used.
   */
  private <T> T whileOpen(Supplier<T> use) {
    closing.readLock().lock();
    try {
      checkState(!closed, "%s is closed", directory);
      return use.get();
    } catch (DBException e) {
      throw new IllegalStateException("LevelDB in " + directory + ": " + e.getMessage(), e);
    } finally {
      closing.readLock().unlock();
    }
  }
}
