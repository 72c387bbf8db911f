package org.alphadelta.storage.conversion;

import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.storage.chain.AccountPages;
import org.alphadelta.storage.chain.RecordAudit;
import org.alphadelta.storage.chain.StateNodes;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.OtherPrograms;

/**
 * Moves a store's {@link OldPages} to files. One batch commits the list of those files. Until then,
 * the old pages are untouched, and the new files mean nothing.
 */
final class PagesToFiles extends StoreStep {
  PagesToFiles(StoreFiles store) {
    super(store);
  }

  @Override
  boolean isDue(Predicate<byte[]> has) {
    return !has.test(BlockKeys.PAGE_FILES)
        && (has.test(BlockKeys.HEAD) || LevelCopy.isDatabase(store.pages()));
  }

  /** A page grows by a few bytes at most, and the files of an interrupted run free their space. */
  @Override
  public long measureBytesToWrite(Progress progress) {
    long needed = 0;
    for (String name : new FileDisk().list(store.pages())) {
      long bytes = store.pages().resolve(name).toFile().length();
      needed += AccountPages.isPageFile(name) ? -bytes : bytes + bytes / 16;
    }
    return Math.max(0, needed);
  }

  @Override
  public void check(Progress progress) {
    OtherPrograms.requireClosed(store.pages());
    Runnable counter = progress.createCounter("verifying account pages");
    // Reading skips damaged records, so a store could pass for empty and lose all its pages.
    // The next step makes the same check, if it is due.
    if (!new BlocksToSegments(store).isDue()) {
      RecordAudit.check(folder(), (key, content) -> counter.run()).requireUndamaged();
    }
    RecordAudit.check(store.pages(), (key, content) -> counter.run()).requireUndamaged();
    new OldPages(store).requireComplete();
  }

  @Override
  public void run(Disk disk, Progress progress) {
    // Both read the files of the store's LevelDB, which it may compact once it is open.
    OldPages old = new OldPages(store);
    List<StateNodes.Page> unsaved = old.rebuildUnsavedPages();
    try (CheckedRecords database = openDatabase(disk)) {
      AccountPages.importPages(
          disk,
          database,
          append -> {
            old.forEachSavedPageBatch(append, progress);
            append.accept(unsaved);
          },
          old.readLastCollectionResult(),
          batch -> batch.delete(OldKeys.UNSAVED));
    }
  }
}
