package org.alphadelta.storage.conversion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.RecordAudit;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Checks and copies a block store of any release, and at any point of its conversion, without
 * changing it. For a converted store, each method is that of {@link StoreFiles}.
 */
public record AnyStore(StoreFiles files) {
  /** A copy is repeated as long as the node's two databases have moved apart meanwhile. */
  private static final int COPY_ATTEMPTS = 1_000;

  /** Returns the stores of a home's chains, as {@link HomeView#stores} does. */
  public static List<AnyStore> listIn(HomeLayout home) {
    return new HomeView(home).stores().stream().map(AnyStore::new).toList();
  }

  private boolean hasOldPages() {
    return isDue(new PagesToFiles(files));
  }

  private boolean hasOldBlocks() {
    return isDue(new BlocksToSegments(files));
  }

  private static boolean isDue(Step step) {
    try {
      return step.isDue();
    } catch (StoreDamage | DiskFailure reportedByTheCheck) {
      return false;
    }
  }

  /** Like {@link StoreFiles#check}. If it finds no damage, the conversion can begin. */
  public LevelFiles.Report check(Function<Path, LevelFiles.Report> look) {
    boolean hasOldPages = hasOldPages();
    if (!hasOldPages && !hasOldBlocks()) {
      return files.check(look);
    }
    LevelFiles.Report blocks = look.apply(files.directory());
    List<LevelFiles.Damage> damages = new ArrayList<>(blocks.damages());
    List<LevelFiles.Torn> torn = new ArrayList<>(blocks.torn());
    if (hasOldPages) {
      LevelFiles.Report pages = look.apply(files.pages());
      damages.addAll(pages.damages());
      torn.addAll(pages.torn());
    }
    if (damages.isEmpty()) {
      StoreDamage.findIn(() -> requireConvertible(hasOldPages))
          .map(LevelFiles.Damage::of)
          .ifPresent(damages::add);
    }
    return new LevelFiles.Report(damages, torn);
  }

  private void requireConvertible(boolean hasOldPages) {
    new BlocksToSegments(files).requireNoLaterSegments();
    if (hasOldPages) {
      new OldPages(files).requireComplete();
    } else {
      files.requireOpenablePages();
    }
  }

  /** Like {@link StoreFiles#audit}. */
  public LevelFiles.Report audit(Predicate<Path> isVouchedFor) {
    LevelFiles.Report report =
        check(hasOldBlocks() ? path -> OldRecordCount.audit(path, () -> {}) : RecordAudit::check);
    return report.damages().isEmpty()
        ? new LevelFiles.Report(auditFilesOutsideLevelDb(isVouchedFor), report.torn())
        : report;
  }

  /** Like {@link StoreFiles#auditFilesOutsideLevelDb}. */
  public List<LevelFiles.Damage> auditFilesOutsideLevelDb(Predicate<Path> isVouchedFor) {
    // Segments and runs count only once the blocks are converted.
    return hasOldBlocks()
        ? files.auditPageFiles(isVouchedFor)
        : files.auditFilesOutsideLevelDb(isVouchedFor);
  }

  /** Like {@link StoreFiles#copyTo}. The copy has the format of the original. */
  public void copyTo(Path to, StoreFiles.DatabaseCopy databases, LevelCopy.Copier closed)
      throws IOException {
    AnyStore copy = new AnyStore(new StoreFiles(to));
    for (int attempt = 0; attempt < COPY_ATTEMPTS; attempt++) {
      files.copyTo(to, databases, closed);
      if (!copy.hasOldPages() && !hasOldPages()) {
        return;
      }
      databases.update(files.pages(), copy.files.pages());
      if (copy.hasMatchingPages() || !hasMatchingPages()) {
        return;
      }
    }
  }

  private boolean hasMatchingPages() {
    return !hasOldPages()
        || StoreDamage.findIn(() -> new OldPages(files).requireMatchingBlocks()).isEmpty();
  }

  /**
   * Like {@link StoreFiles#copyWithHardLinksTo}, and converts the copy, so that it can be opened.
   *
   * @throws OperatorError with exit code 12 if there is no room for that
   */
  public void copyForOpening(Path to) throws IOException {
    files.copyWithHardLinksTo(to);
    StoreFiles copy = new StoreFiles(to);
    if (new AnyStore(copy).hasOldPages() || hasOldPages()) {
      copyTo(to, (from, at) -> new LevelCopy(from, at).updateWithLinks(), FileCopy::linkOrCopy);
    }
    Conversion.runOnCopy(copy);
  }

  /** Opens a copy of a chain's store. The caller closes it, and deletes the directory. */
  public static LevelBlockStore openCopy(Path store, Path copy, Retention retention)
      throws IOException {
    new AnyStore(new StoreFiles(store)).copyForOpening(copy);
    return LevelBlockStore.open(copy, retention);
  }
}
