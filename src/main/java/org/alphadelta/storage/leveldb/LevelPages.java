package org.alphadelta.storage.leveldb;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.storage.leveldb.LevelEntries.Entry;
import org.alphadelta.storage.leveldb.LevelEntries.Range;

/**
 * Walks over many small ranges of a LevelDB's files. The logs and a table's index cost far more
 * than a page of entries, so it keeps them from one walk to the next. Thread-safe.
 */
public final class LevelPages {
  /** Enough for the overlapping tables of several streams that are read side by side. */
  private static final int MAX_INDEXES = 32;

  private final Path directory;

  /** Guava's cache would add a hundred classes to the start of every command. */
  private final Map<Path, LevelTable.Index> indexes =
      Collections.synchronizedMap(
          new LinkedHashMap<>(MAX_INDEXES, 0.75f, /* accessOrder= */ true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Path, LevelTable.Index> eldest) {
              return size() > MAX_INDEXES;
            }
          });

  private Map<Path, Long> logSizes = Map.of();
  private List<Entry> logged = List.of();

  public LevelPages(Path directory) {
    this.directory = directory;
  }

  /** Like {@link LevelEntries#walk(Path, Range, LevelEntries.Visitor)}. */
  public void walk(Range range, LevelEntries.Visitor visitor) {
    LevelDirectory.readLiveManifest(directory)
        .ifPresent(
            live ->
                LevelEntries.walk(directory, live, range, readLogs(live, range), indexes, visitor));
  }

  /** A log only grows, so its size tells whether it has changed. */
  private synchronized List<Entry> readLogs(LevelManifest live, Range range) {
    List<Path> logs = LevelDirectory.listLiveLogs(directory, live);
    Map<Path, Long> sizes = Maps.toMap(logs, log -> log.toFile().length());
    if (!sizes.equals(logSizes)) {
      logged = LevelEntries.readLogs(directory, live, logs);
      logSizes = sizes;
    }
    int first = countLoggedBefore(range.from());
    int end = range.to().length == 0 ? logged.size() : countLoggedBefore(range.to());
    return logged.subList(first, Math.max(first, end));
  }

  private int countLoggedBefore(byte[] key) {
    // No entry has this change number, so it sorts before all versions of the key.
    Entry before = new Entry(directory, 0, Long.MAX_VALUE, key, Optional.empty());
    return -Collections.binarySearch(logged, before, LevelEntries::compare) - 1;
  }
}
