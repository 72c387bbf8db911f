package org.alphadelta.storage.leveldb;

import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.impl.DbConstants;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.util.Slices;

/** Makes LevelDB rewrite a key range, which frees the disk space of the deleted records in it. */
final class Compaction {
  /**
   * How often one level is tried. The Java engine drops a request that arrives during one of its
   * own compactions.
   */
  private static final int ATTEMPTS = 100;

  private static final byte[] FIRST_KEY = {};
  private static final byte[] LAST_KEY = {(byte) 0xff, (byte) 0xff};

  private Compaction() {}

  /** Blocks until the keys from {@code first} to {@code last} are compacted. */
  static void run(DB db, Path directory, byte[] first, byte[] last) {
    if (db instanceof DbImpl java) {
      compactLevelByLevel(java, directory, first, last);
    } else {
      db.compactRange(first, last);
    }
  }

  /** iq80 0.12 does not implement {@link DB#compactRange}, only its step for one level. */
  private static void compactLevelByLevel(DbImpl db, Path directory, byte[] first, byte[] last) {
    db.flushMemTable();
    // The tables of level 0 overlap. Moving only some of them down could bring old values back.
    compactLevel(db, directory, 0, FIRST_KEY, LAST_KEY);
    for (int level = 1; hasOverlapBelow(directory, level, first, last); level++) {
      compactLevel(db, directory, level, first, last);
    }
  }

  private static void compactLevel(
      DbImpl db, Path directory, int level, byte[] first, byte[] last) {
    for (int attempt = 0;
        attempt < ATTEMPTS && hasOverlappingTable(directory, level, first, last);
        attempt++) {
      db.compactRange(level, Slices.wrappedBuffer(first), Slices.wrappedBuffer(last));
    }
  }

  private static boolean hasOverlapBelow(Path directory, int level, byte[] first, byte[] last) {
    for (int below = level + 1; below < DbConstants.NUM_LEVELS; below++) {
      if (hasOverlappingTable(directory, below, first, last)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasOverlappingTable(Path directory, int level, byte[] first, byte[] last) {
    return LevelDirectory.readLiveManifest(directory).stream()
        .flatMap(live -> live.tables().values().stream())
        .anyMatch(
            table ->
                table.level() == level
                    && table.smallest().compareTo(Bytes.of(last)) <= 0
                    && table.largest().compareTo(Bytes.of(first)) >= 0);
  }
}
