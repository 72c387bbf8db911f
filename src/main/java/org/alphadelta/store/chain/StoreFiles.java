package org.alphadelta.store.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelCopy;
import org.alphadelta.store.leveldb.LevelEntries;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.leveldb.LevelLog;

/**
 * The files of a {@link LevelBlockStore}: one LevelDB in {@code directory}, and a second one, for
 * the accounts, in its folder {@code pages}. After a crash or in a copy, the pages may be behind
 * the blocks ({@link PageReplay}). They may also be ahead, and the next blocks then overwrite them.
 */
public record StoreFiles(Path directory) {
  /** The name of an empty file that marks a store that {@link InheritedStores} is building. */
  static final String UNFINISHED = "unfinished";

  /** A copy is repeated only if a collection of garbage begins during it. */
  private static final int COPY_ATTEMPTS = 5;

  /** Creates or updates the copy of one LevelDB. */
  public interface DatabaseCopy {
    void update(Path from, Path to) throws IOException;
  }

  /** Returns the directory of the LevelDB with the accounts. */
  public Path pages() {
    return directory.resolve("pages");
  }

  /** Returns whether the store is still being built. Its files then mean nothing. */
  public boolean isUnfinished() {
    return Files.exists(directory.resolve(UNFINISHED));
  }

  /** Returns the directories of both LevelDBs, or none if the store is unfinished. */
  public List<Path> databases() {
    return isUnfinished() ? List.of() : List.of(directory, pages());
  }

  /**
   * Checks each LevelDB of a closed store with {@code look}, that the two belong together, and that
   * opening can restore the missing pages.
   */
  public LevelFiles.Report check(Function<Path, LevelFiles.Report> look) {
    List<LevelFiles.Damage> damages = new ArrayList<>();
    List<LevelFiles.Torn> torn = new ArrayList<>();
    for (Path database : databases()) {
      LevelFiles.Report report = look.apply(database);
      damages.addAll(report.damages());
      torn.addAll(report.torn());
    }
    if (damages.isEmpty() && !isUnfinished()) {
      mismatch().or(this::tryRecovery).ifPresent(damages::add);
    }
    return new LevelFiles.Report(damages, torn);
  }

  /** Copies a store whose node may be running. The copy of a damaged store is damaged too. */
  public void copyTo(Path to, DatabaseCopy copy) throws IOException {
    StoreFiles target = new StoreFiles(to);
    for (int attempt = 0; attempt < COPY_ATTEMPTS; attempt++) {
      copy.update(directory, to);
      copy.update(pages(), target.pages());
      if (target.mismatch().isEmpty()) {
        return;
      }
    }
  }

  /** Like {@link #copyTo}, with hard links to the tables where possible. That is no backup. */
  public void linkTo(Path to) throws IOException {
    copyTo(to, (from, copy) -> new LevelCopy(from, copy).updateWithLinks());
  }

  private Optional<LevelFiles.Damage> mismatch() {
    try {
      return fault()
          .map(what -> new LevelFiles.Damage(pages(), 0, what + "; see docs/monitoring/damage.md"));
    } catch (StoreDamage damage) {
      return Optional.of(new LevelFiles.Damage(damage.file(), damage.offset(), damage.what()));
    }
  }

  private Optional<LevelFiles.Damage> tryRecovery() {
    try {
      StoredBlocks.newest(directory, BlockKeys.UNSAVED)
          .map(PageReplay.Mark::of)
          .ifPresent(mark -> new LostPages(this, reader(directory), reader(pages())).restore(mark));
      return Optional.empty();
    } catch (StoreDamage damage) {
      return Optional.of(new LevelFiles.Damage(damage.file(), damage.offset(), damage.what()));
    }
  }

  private static Function<byte[], Optional<byte[]>> reader(Path database) {
    Function<byte[], Optional<byte[]>> stored =
        LevelEntries.reader(database, LevelLog.Content.OF_PEERS);
    return key -> stored.apply(key).map(value -> CheckedRecords.content(database, key, value));
  }

  /** A root is written after its tree, so the newest root shows that no later write is lost. */
  private Optional<String> fault() {
    if (LevelCopy.isDatabase(pages()) && !LevelCopy.isDatabase(directory)) {
      return Optional.of("the blocks of these accounts are missing");
    }
    long height = savedHeight();
    long newest = root(height).map(LevelState::number).orElse(0L);
    if (newest == 0) {
      return Optional.empty();
    }
    if (StoredBlocks.newest(pages(), AccountPages.key(newest)).isEmpty()) {
      return Optional.of("the accounts of height " + height + " are missing");
    }
    long swept = AccountPages.Sweep.of(StoredBlocks.newest(pages(), AccountPages.SWEEP)).limit();
    return swept > 0 && swept > oldestNumber()
        ? Optional.of(
            "the accounts are newer than the blocks, which end at height "
                + StoredBlocks.height(directory))
        : Optional.empty();
  }

  /** Returns the newest height whose pages must be on disk. The node may be running. */
  long savedHeight() {
    // Read before the mark, which a new block may set.
    long height = StoredBlocks.height(directory);
    return StoredBlocks.newest(directory, BlockKeys.UNSAVED)
        .map(mark -> PageReplay.Mark.of(mark).saved())
        .filter(saved -> height - saved <= PageReplay.MAX_BLOCKS)
        .orElse(height);
  }

  private long oldestNumber() {
    long dropped =
        StoredBlocks.newest(directory, BlockKeys.DROPPED).map(BlockKeys::number).orElse(0L);
    return root(dropped).map(LevelState::number).orElse(0L);
  }

  /** Returns the root of the accounts after a block, if the store has that state. */
  Optional<StateNode> root(long height) {
    return StoredBlocks.newest(directory, BlockKeys.stateRoots(height))
        .map(roots -> StateNodes.trees(roots, mapping -> unread -> unread).getFirst().root());
  }
}
