package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;

/** The states in a block store's directory, without its blocks. */
public final class OpenState implements AutoCloseable {
  final CheckedRecords database;
  final AccountPages pages;
  final LevelState level;

  OpenState(Path directory, Retention retention) {
    this(new FileDisk(), directory, retention);
  }

  OpenState(Disk disk, Path directory, Retention retention) {
    database = CheckedRecords.open(directory, damage -> {});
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
