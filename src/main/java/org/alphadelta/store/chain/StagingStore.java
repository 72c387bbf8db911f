package org.alphadelta.store.chain;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.disk.Volumes;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * A LevelDB that holds one accounts tree, in the format of a chain's state at height 0. {@link
 * #seal} turns it into that chain's block store. Each batch of {@link #approach} leaves a whole
 * tree, so work continues after a crash where it stopped.
 *
 * <p>Use it only inside {@link #exclusively} or {@link #unlessBusy}. The database opens on demand.
 */
final class StagingStore {
  /** The number of leaves that one batch changes at most. They take a few MB of memory. */
  static final int CHANGES_PER_BATCH = 4_096;

  /**
   * One instance per directory. LevelDB can be opened only once, and the source chains' actors hand
   * the open database to those of the target chains.
   */
  private static final ProcessLocal<LoadingCache<Path, StagingStore>> BY_DIRECTORY =
      new ProcessLocal<>(
          () -> CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(StagingStore::new)));

  private final Path directory;
  private final ReentrantLock lock = new ReentrantLock();
  private Optional<CheckedRecords> database = Optional.empty();

  private StagingStore(Path directory) {
    this.directory = directory;
  }

  static StagingStore at(Path directory) {
    return BY_DIRECTORY.get().getUnchecked(directory);
  }

  Path directory() {
    return directory;
  }

  /** Waits for the current user, runs {@code work}, and closes the database. */
  void exclusively(Runnable work) {
    lock.lock();
    try {
      work.run();
    } finally {
      try {
        close();
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Returns the result of {@code work}, or false without running it if another thread uses the
   * store or waits for it. The database stays open.
   */
  boolean unlessBusy(BooleanSupplier work) {
    if (lock.hasQueuedThreads() || !lock.tryLock()) {
      return false;
    }
    try {
      return work.getAsBoolean();
    } finally {
      lock.unlock();
    }
  }

  /** Writes one batch towards {@code wanted}, and returns whether the trees still differ. */
  boolean approach(StateTree wanted, int changes) {
    LevelState state = state();
    StateTree copy = state.keeps(0) ? state.trees(0).getFirst() : StateTree.EMPTY;
    if (copy.root().hash().equals(wanted.root().hash())) {
      return false;
    }
    TreeCopy.Step step = TreeCopy.step(copy, wanted, changes);
    database().commit(batch -> LevelState.stage(batch, copy, step));
    return !step.root().hash().equals(wanted.root().hash());
  }

  /** Returns whether the store holds no accounts yet. */
  boolean isEmpty() {
    return !state().keeps(0);
  }

  /**
   * Fills an {@linkplain #isEmpty empty} store from chunk files, which is much faster than {@link
   * #approach}. The store stays empty if this is interrupted.
   *
   * @param beforeBatch may throw to abort
   * @throws StoreDamage if the tree's outline or a chunk is missing or damaged
   */
  void load(StateFiles files, Hash root, Runnable beforeBatch) {
    CheckedRecords records = database();
    LevelState.To batches =
        filling -> {
          beforeBatch.run();
          return records.commit(filling);
        };
    try (ChunkLoader chunks = new ChunkLoader(files, root)) {
      StateTree loaded = state().load(LevelState.ACCOUNTS, chunks, batches);
      TreeCopy.Step whole = new TreeCopy.Step(loaded.root(), List.of());
      records.commit(batch -> LevelState.stage(batch, StateTree.EMPTY, whole));
    }
  }

  /** Returns a state with empty caches. Record numbers repeat after the tree has been empty. */
  private LevelState state() {
    CheckedRecords records = database();
    return new LevelState(records::get, records::damaged, Retention.STANDARD);
  }

  /** Returns whether {@link #moveTo} is a single rename, which a crash cannot interrupt. */
  boolean canMoveTo(Disk disk, Path blocks) {
    return disk.list(blocks).isEmpty()
        && !Volumes.isPinned(directory)
        && !Volumes.isPinned(blocks)
        && Volumes.shareMount(directory, blocks);
  }

  /** Makes this store a chain's block store. The parent of {@code blocks} must exist. */
  void moveTo(Disk disk, Path blocks) {
    close();
    new FileTree(disk, blocks).delete();
    new FileTree(disk, directory).moveTo(blocks);
  }

  void delete(Disk disk) {
    close();
    new FileTree(disk, directory).delete();
  }

  /** Returns whether a chain has already stored blocks in this directory. */
  boolean hasBlocks() {
    return database().get(BlockKeys.HEAD).map(BlockKeys::number).orElse(0L) > 0;
  }

  /** Makes the staged tree the state at height 0 of this genesis. Can be repeated. */
  void seal(Genesis genesis, Inheritance proof) {
    LevelBlockStore.inherit(database(), genesis, proof);
  }

  /**
   * Runs {@code work}. If that finds this store damaged, it runs {@code delete} and then {@code
   * work} once more. Damage in any other file is thrown.
   */
  boolean rebuildingIfDamaged(BooleanSupplier work, Runnable delete) {
    try {
      return work.getAsBoolean();
    } catch (RuntimeException failure) {
      close();
      if (fileOf(failure).filter(file -> file.startsWith(directory)).isEmpty()) {
        throw failure;
      }
      LogCode.STORAGE_STAGING_FAILED.log("copying the accounts again: {}", failure.getMessage());
      delete.run();
      return work.getAsBoolean();
    }
  }

  private static Optional<Path> fileOf(RuntimeException failure) {
    return switch (failure) {
      case StoreDamage damage -> Optional.of(damage.file());
      case DiskFailure failed -> Optional.of(failed.file());
      default -> Optional.empty();
    };
  }

  void close() {
    Optional<CheckedRecords> open = database;
    database = Optional.empty();
    open.ifPresent(CheckedRecords::close);
  }

  private CheckedRecords database() {
    if (database.isEmpty()) {
      // Unchanged subtrees are never read, so their damage would otherwise reach the new chain.
      LevelFiles.checkTables(directory).requireUndamaged();
      database = Optional.of(CheckedRecords.open(directory, damage -> {}));
    }
    return database.orElseThrow();
  }
}
