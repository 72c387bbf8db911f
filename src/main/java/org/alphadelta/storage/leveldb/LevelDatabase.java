package org.alphadelta.storage.leveldb;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/**
 * A LevelDB that syncs every batch and gives readers a consistent view. After a failed write it
 * refuses further writes. Any thread may read or write. Writers take turns in the order of their
 * arrival.
 */
public final class LevelDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  /**
   * How often a lookup is tried. The Java engine fails a lookup if a compaction deletes a table at
   * that moment.
   */
  private static final int READ_ATTEMPTS = 5;

  private final Path directory;
  private final LevelEngine.Tuning tuning;

  private final ReentrantReadWriteLock closing = new ReentrantReadWriteLock();
  private final StampedLock writing = new StampedLock();
  private final Lock committing = new ReentrantLock(true);

  /** Null while the database is {@linkplain #releaseIfUnused released}. */
  private volatile @Nullable DB open;

  private volatile boolean used;

  /** Why the last write has failed. It decides the exit code, whichever later write reports it. */
  private Optional<Throwable> failedWrite = Optional.empty();

  private boolean closed;

  private LevelDatabase(Path directory, LevelEngine.Tuning tuning) {
    this.tuning = tuning;
    this.directory = directory;
    this.open = verifyAndOpen(directory, tuning);
  }

  /** Verifies and opens a database, and creates it if it does not exist. */
  public static LevelDatabase open(Path directory) {
    return open(directory, LevelEngine.Tuning.PLAIN);
  }

  public static LevelDatabase open(Path directory, LevelEngine.Tuning tuning) {
    new FileDisk().mkdirs(directory);
    return new LevelDatabase(directory, tuning);
  }

  private static DB verifyAndOpen(Path directory, LevelEngine.Tuning tuning) {
    LevelFiles.checkBeforeOpening(directory).requireUndamaged();
    LevelEngine engine = LevelEngine.current();
    try (Underway call = Underway.beginDiskCall(directory)) {
      return engine.open(directory, tuning);
    }
  }

  public Path directory() {
    return directory;
  }

  /**
   * Runs lookups that must see the database between two writes, and returns their result. LevelDB's
   * read snapshots cannot do this, because iq80 0.12 loses their keys when it compacts. For the
   * same reason, even a single lookup that overlaps a write can miss its key.
   *
   * <p>The lookups first run without a lock. If a write overlapped them, they run again while
   * writes wait. Values are returned unverified.
   *
   * @param lookups receives a function that returns the value of a key
   * @param conclusive accepts a result that is right even if a write overlapped the lookups
   * @throws StoreDamage if LevelDB cannot parse its files
   */
  public <T> T readConsistently(
      Function<Function<byte[], Optional<byte[]>>, T> lookups, Predicate<T> conclusive) {
    return callWhileOpen(
        db -> {
          Function<byte[], Optional<byte[]>> get = key -> get(db, key);
          long stamp = writing.tryOptimisticRead();
          T result = lookups.apply(get);
          if (conclusive.test(result) || writing.validate(stamp)) {
            return result;
          }
          return callLocked(writing.asReadLock(), () -> lookups.apply(get));
        });
  }

  /**
   * Returns at most {@code limit} keys that begin with a prefix, from the key {@code first} on.
   * They are unverified, and a concurrent write or compaction may hide some.
   */
  public List<Bytes> listKeys(Bytes prefix, Bytes first, int limit) {
    return callWhileOpen(
        db -> {
          List<Bytes> found = new ArrayList<>();
          try (DBIterator entries = db.iterator(new ReadOptions().fillCache(false))) {
            entries.seek(first.toArray());
            while (found.size() < limit && entries.hasNext()) {
              Bytes key = Bytes.of(entries.next().getKey());
              if (key.length() < prefix.length() || !key.slice(0, prefix.length()).equals(prefix)) {
                break;
              }
              found.add(key);
            }
          } catch (IOException e) {
            throw new DiskFailure("read", directory, e);
          }
          return found;
        });
  }

  private Optional<byte[]> get(DB db, byte[] key) {
    for (int attempt = 1; ; attempt++) {
      try (Underway call = Underway.beginDiskCall(directory)) {
        return Optional.ofNullable(db.get(key, new ReadOptions().verifyChecksums(true)));
      } catch (RuntimeException failure) {
        if (attempt == READ_ATTEMPTS) {
          throw classifyReadFailure(failure);
        }
      }
    }
  }

  /**
   * Tells damage from a failure of the system, such as a full disk or too many open files. The Java
   * engine throws arbitrary runtime exceptions when it parses a damaged table.
   */
  private UnsafeState classifyReadFailure(RuntimeException failure) {
    Throwable cause = Throwables.getRootCause(failure);
    String reason = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
    return cause instanceof IOException && !isCorruption(cause)
        ? new UnsafeState("LevelDB in " + directory + ": " + reason, failure)
        : new StoreDamage(
            directory,
            0,
            "LevelDB cannot read its files (" + reason + "); see docs/monitoring/damage.md");
  }

  /** Returns whether the native engine has failed because of the content of its files. */
  static boolean isCorruption(Throwable failure) {
    return String.valueOf(failure.getMessage()).startsWith("Corruption");
  }

  private static <T> T callLocked(Lock lock, Supplier<T> use) {
    lock.lock();
    try {
      return use.get();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Writes one batch and syncs it. After a failure all later writes are refused, because the
   * content on disk is unknown.
   *
   * @param filling fills the batch; its result is returned
   * @throws StoreDamage if a compaction has met a damaged table
   */
  public <T> T commit(Function<WriteBatch, T> filling) {
    return callWhileOpen(db -> callLocked(committing, () -> write(db, filling)));
  }

  private <T> T write(DB db, Function<WriteBatch, T> filling) {
    if (failedWrite.isPresent()) {
      throw new UnsafeState(
          lenientFormat("%s refuses writes because an earlier write failed", directory),
          failedWrite.get());
    }
    try (WriteBatch batch = db.createWriteBatch()) {
      T written = filling.apply(batch);
      try (Underway call = Underway.beginDiskCall(directory)) {
        callLocked(writing.asWriteLock(), () -> db.write(batch, SYNCED));
      }
      return written;
    } catch (RuntimeException | Error e) {
      failedWrite = Optional.of(e);
      throw e;
    } catch (IOException e) {
      failedWrite = Optional.of(e);
      throw new UnsafeState("write to " + directory + " failed", e);
    }
  }

  /**
   * Frees the disk space of the deleted records from key {@code first} to key {@code last}. It
   * blocks until LevelDB has rewritten that range. Other threads can read and write meanwhile.
   */
  public void compact(byte[] first, byte[] last) {
    callWhileOpen(
        db -> {
          Compaction.run(db, directory, first, last);
          return true;
        });
  }

  /**
   * Frees LevelDB's files and memory, unless the database has been used since the last call. The
   * next use opens it again.
   *
   * @return whether it is released now
   */
  public boolean releaseIfUnused() {
    boolean wasUsed = used;
    used = false;
    if (wasUsed || !closing.writeLock().tryLock()) {
      return false;
    }
    try {
      closeHandle();
      return true;
    } finally {
      closing.writeLock().unlock();
    }
  }

  /** Waits for running reads and closes the database. Later calls are refused. */
  @Override
  public void close() {
    closing.writeLock().lock();
    try {
      closed = true;
      closeHandle();
    } finally {
      closing.writeLock().unlock();
    }
  }

  private void closeHandle() {
    DB db = open;
    open = null;
    try {
      if (db != null) {
        db.close();
      }
    } catch (IOException e) {
      throw new DiskFailure("close", directory, e);
    }
  }

  private DB reopenIfReleased() {
    DB db = open;
    if (db == null) {
      db = verifyAndOpen(directory, tuning);
      open = db;
    }
    return db;
  }

  /**
   * Runs an operation under the close lock, because LevelDB's native code crashes the process if a
   * closed database is used.
   */
  private <T> T callWhileOpen(Function<DB, T> use) {
    closing.readLock().lock();
    try {
      if (closed) {
        throw new StoreClosed(directory);
      }
      used = true;
      DB db = open;
      return use.apply(db != null ? db : callLocked(committing, this::reopenIfReleased));
    } catch (UnsafeState own) {
      throw own;
    } catch (DBException | IllegalStateException e) {
      // The Java engine reports a failed check of its tables as an IllegalStateException.
      throw isCorruption(e)
          ? classifyReadFailure(e)
          : new UnsafeState("LevelDB in " + directory + ": " + e.getMessage(), e);
    } finally {
      closing.readLock().unlock();
    }
  }
}
