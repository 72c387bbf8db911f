package org.alphadelta.store.chain;

import java.nio.file.Path;
import java.util.List;

/** The states in a block store's directory, without its blocks. */
final class OpenState implements AutoCloseable {
  final CheckedRecords database;
  final AccountPages pages;
  final LevelState level;

  OpenState(Path directory, Retention retention) {
    database = CheckedRecords.open(directory, damage -> {});
    pages = new AccountPages(CheckedRecords.open(new StoreFiles(directory).pages(), damage -> {}));
    level = new LevelState(database::get, database::damaged, pages, retention);
  }

  /** Collects the garbage of a closed store, and returns the numbers of the pages that remain. */
  static List<Long> collect(Path directory) {
    try (OpenState state = new OpenState(directory, Retention.STANDARD)) {
      state.collect();
      return state.numbers();
    }
  }

  void collect() {
    level
        .collector(AccountPages.Sweep.of(pages.records().get(AccountPages.SWEEP)), 1)
        .orElseThrow()
        .run();
  }

  List<Long> numbers() {
    return pages.numbers(1, Integer.MAX_VALUE);
  }

  @Override
  public void close() {
    pages.records().close();
    database.close();
  }
}
