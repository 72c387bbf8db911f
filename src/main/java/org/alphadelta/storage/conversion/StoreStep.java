package org.alphadelta.storage.conversion;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.index.BlockIndexes;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.OtherPrograms;

/** A step that changes one block store. The store must be closed. */
abstract class StoreStep implements Step {
  private static final List<byte[]> MARKS =
      List.of(BlockKeys.HEAD, BlockKeys.PAGE_FILES, BlockKeys.SEGMENTS, OldKeys.CONVERTING);

  final StoreFiles store;

  StoreStep(StoreFiles store) {
    this.store = store;
  }

  @Override
  public final Path folder() {
    return store.directory();
  }

  @Override
  public final boolean isDue() {
    // Only a converted store has indexes. That spares most starts the reading of LevelDB's logs.
    if (store.isUnfinished() || FileStatus.exists(folder().resolve(BlockIndexes.HASHES))) {
      return false;
    }
    Set<Bytes> present = StoredBlocks.readValues(folder(), MARKS).keySet();
    return isDue(key -> present.contains(Bytes.of(key)));
  }

  /** {@code has} tells whether the store's LevelDB has one of the {@link #MARKS}. */
  abstract boolean isDue(Predicate<byte[]> has);

  static long readNumber(CheckedRecords database, byte[] key) {
    return database.get(key).map(BlockKeys::decodeNumber).orElse(0L);
  }

  final CheckedRecords openDatabase(Disk disk) {
    OtherPrograms.requireClosed(folder());
    int unused = OtherPrograms.renameLdbFilesToSst(disk, folder());
    return CheckedRecords.open(folder(), LevelEngine.Tuning.BLOCKS, damage -> {});
  }
}
