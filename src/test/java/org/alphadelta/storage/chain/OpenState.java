package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.leveldb.LevelEngine;

/** The states in a block store's directory, without its blocks. */
public final class OpenState implements AutoCloseable {
  final CheckedRecords database;
  final AccountPages pages;
  final LevelState level;

  OpenState(Path directory, Retention retention) {
    this(new FileDisk(), directory, retention);
  }

  OpenState(Disk disk, Path directory, Retention retention) {
    database = CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, damage -> {});
    try {
      pages = AccountPages.open(disk, database, retention);
    } catch (RuntimeException | Error e) {
      database.close();
      throw e;
    }
    level = new LevelState(database::get, database::reportDamagedRecord, pages, retention);
  }

  /** Collects the garbage of a closed store, and returns the numbers of the pages that remain. */
  public static List<Long> collect(Path directory) {
    try (OpenState state = new OpenState(directory, Retention.STANDARD)) {
      state.collect();
      return state.numbers();
    }
  }

  /** Puts a closed store's pages up to a height where releases 0.2.0 and 0.3.0 had them. */
  public static void makePagesOld(Path directory, long saved) {
    Path folder = new StoreFiles(directory).pages();
    Map<Long, byte[]> kept = new TreeMap<>();
    try (OpenState state = new OpenState(directory, Retention.STANDARD)) {
      long root = LevelState.recordNumberOf(state.level.readTrees(saved).getFirst().root());
      List<Long> numbers = state.numbers();
      numbers.stream()
          .filter(number -> number <= root)
          .forEach(number -> kept.put(number, state.pages.get(number).orElseThrow()));
      byte[] head = state.database.get(BlockKeys.HEAD).orElseThrow();
      state.database.commit(
          batch -> {
            numbers.forEach(number -> batch.delete(AccountPages.levelDbPageKey(number)));
            return batch
                .delete(BlockKeys.PAGE_FILES)
                .delete(BlockKeys.GROWN_PAGE_FILE)
                .put(BlockKeys.HEAD, head);
          });
    }
    new FileTree(new FileDisk(), folder).delete();
    try (CheckedRecords old = CheckedRecords.open(folder, LevelEngine.Tuning.PLAIN, damage -> {})) {
      old.commit(
          batch -> {
            kept.forEach((number, page) -> batch.put(AccountPages.levelDbPageKey(number), page));
            return batch;
          });
    }
  }

  void collect() {
    level.createCollector().run();
  }

  List<Long> numbers() {
    return LongStream.rangeClosed(1, list().lastPage() + AccountPages.MAX_WAITING)
        .filter(number -> pages.get(number).isPresent())
        .boxed()
        .toList();
  }

  PageList list() {
    return PageList.read(database::get).orElseThrow();
  }

  @Override
  public void close() {
    pages.close();
    database.close();
  }
}
