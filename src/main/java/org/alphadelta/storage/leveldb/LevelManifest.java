package org.alphadelta.storage.leveldb;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.FileStatus;

/**
 * The content of a LevelDB manifest: the table files in use, the oldest write-ahead log in use, and
 * the last sequence number at the time of writing. Source: LevelDB's version_edit.cc.
 */
final class LevelManifest {
  /** The size in bytes of the sequence number and type that LevelDB appends to each key. */
  static final int KEY_TRAILER = Long.BYTES;

  private final SortedMap<Long, Table> tables = new TreeMap<>();
  private long log;
  private long previousLog;
  private long nextFile;
  private long lastSequence;

  /**
   * A table file that the database currently uses, with its level, its size in bytes and its
   * smallest and largest key.
   */
  record Table(long level, long number, long size, Bytes smallest, Bytes largest) {
    /** Returns the table's file. The suffix depends on the LevelDB version. */
    Path pathIn(Path directory) {
      String name = String.format(Locale.ROOT, "%06d", number);
      Path newer = directory.resolve(name + ".ldb");
      return FileStatus.exists(newer) ? newer : directory.resolve(name + ".sst");
    }

    /**
     * Returns whether the file has its full size. A compaction of the Java engine records 4 bytes
     * too many.
     */
    boolean isCompleteIn(Path directory) {
      long missing = size - pathIn(directory).toFile().length();
      return missing == 0 || missing == Integer.BYTES;
    }
  }

  /**
   * Applies one manifest edit.
   *
   * @throws IllegalArgumentException if the edit is truncated or has an unknown tag
   */
  void applyEdit(byte[] edit) {
    LevelInput in = new LevelInput(edit, 0);
    while (in.hasMore()) {
      applyField(in.readVarint(), in);
    }
  }

  SortedMap<Long, Table> tables() {
    return Collections.unmodifiableSortedMap(tables);
  }

  /**
   * Returns the file number of the oldest write-ahead log that LevelDB still needs, or 0 if the
   * database was never used.
   */
  long logNumber() {
    return log;
  }

  long previousLogNumber() {
    return previousLog;
  }

  /** Returns the lowest file number that was unused when the manifest was last written. */
  long nextFileNumber() {
    return nextFile;
  }

  long lastSequence() {
    return lastSequence;
  }

  boolean needsLog(long number) {
    return number >= log || number == previousLog;
  }

  private void applyField(long tag, LevelInput in) {
    switch ((int) tag) {
      case 1 -> in.readLengthPrefixed(); // comparator
      case 2 -> log = in.readVarint();
      case 3 -> nextFile = in.readVarint();
      case 4 -> lastSequence = in.readVarint();
      case 5 -> {
        in.readVarint(); // level of a compaction pointer
        in.readLengthPrefixed();
      }
      case 6 -> {
        in.readVarint(); // level of a deleted table
        tables.remove(in.readVarint());
      }
      case 7 -> {
        long level = in.readVarint();
        long number = in.readVarint();
        tables.put(
            number, new Table(level, number, in.readVarint(), readUserKey(in), readUserKey(in)));
      }
      case 9 -> previousLog = in.readVarint();
      default -> throw new IllegalArgumentException("a manifest edit has the unknown tag " + tag);
    }
  }

  private static Bytes readUserKey(LevelInput in) {
    byte[] key = in.readLengthPrefixed();
    checkArgument(key.length >= KEY_TRAILER, "a LevelDB key is too short: %s bytes", key.length);
    return Bytes.copyOfRange(key, 0, key.length - KEY_TRAILER);
  }
}
