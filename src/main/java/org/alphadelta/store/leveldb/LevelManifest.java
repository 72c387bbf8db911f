package org.alphadelta.store.leveldb;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;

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
    Path in(Path directory) {
      String name = String.format(Locale.ROOT, "%06d", number);
      Path newer = directory.resolve(name + ".ldb");
      return Files.exists(newer) ? newer : directory.resolve(name + ".sst");
    }

    /**
     * Returns whether the file has its full size. A compaction of the Java engine records 4 bytes
     * too many.
     */
    boolean isCompleteIn(Path directory) {
      long missing = size - in(directory).toFile().length();
      return missing == 0 || missing == Integer.BYTES;
    }
  }

  /**
   * Applies one manifest edit.
   *
   * @throws IllegalArgumentException if the edit is truncated or has an unknown tag
   */
  void read(byte[] edit) {
    LevelInput in = new LevelInput(edit, 0);
    while (in.hasMore()) {
      field(in.varint(), in);
    }
  }

  SortedMap<Long, Table> tables() {
    return Collections.unmodifiableSortedMap(tables);
  }

  /**
   * Returns the file number of the oldest write-ahead log that LevelDB still needs, or 0 if the
   * database was never used.
   */
  long log() {
    return log;
  }

  long previousLog() {
    return previousLog;
  }

  /** Returns the lowest file number that was unused when the manifest was last written. */
  long nextFile() {
    return nextFile;
  }

  long lastSequence() {
    return lastSequence;
  }

  boolean needsLog(long number) {
    return number >= log || number == previousLog;
  }

  private void field(long tag, LevelInput in) {
    switch ((int) tag) {
      case 1 -> in.prefixed(); // comparator
      case 2 -> log = in.varint();
      case 3 -> nextFile = in.varint();
      case 4 -> lastSequence = in.varint();
      case 5 -> {
        in.varint(); // level of a compaction pointer
        in.prefixed();
      }
      case 6 -> {
        in.varint(); // level of a deleted table
        tables.remove(in.varint());
      }
      case 7 -> {
        long level = in.varint();
        long number = in.varint();
        tables.put(number, new Table(level, number, in.varint(), key(in), key(in)));
      }
      case 9 -> previousLog = in.varint();
      default -> throw new IllegalArgumentException("a manifest edit has the unknown tag " + tag);
    }
  }

  private static Bytes key(LevelInput in) {
    byte[] key = in.prefixed();
    checkArgument(key.length >= KEY_TRAILER, "a LevelDB key is too short: %s bytes", key.length);
    return Bytes.between(key, 0, key.length - KEY_TRAILER);
  }
}
