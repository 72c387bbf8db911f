package org.alphadelta.store.leveldb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;

/**
 * What a LevelDB manifest says: the live tables by number, the first live log, and the number of
 * the last change that was logged when it was written. Source: LevelDB's version_edit.cc, as both
 * engines write it.
 */
final class LevelManifest {
  /** LevelDB's number of a change, and its kind, follow each key. Bytes. */
  static final int KEY_TRAILER = Long.BYTES;

  private final SortedMap<Long, Table> tables = new TreeMap<>();
  private long log;
  private long previousLog;
  private long lastSequence;

  /** A live table: its size in bytes, its smallest and its largest key. */
  record Table(long number, long size, Bytes smallest, Bytes largest) {
    /** The file; its suffix depends on LevelDB's version. */
    Path in(Path directory) {
      String name = String.format(Locale.ROOT, "%06d", number);
      Path newer = directory.resolve(name + ".ldb");
      return Files.exists(newer) ? newer : directory.resolve(name + ".sst");
    }
  }

  /** Applies one edit; unknown or truncated content is an {@link IllegalArgumentException}. */
  void read(byte[] edit) {
    LevelInput in = new LevelInput(edit, 0);
    while (in.hasMore()) {
      field(in.varint(), in);
    }
  }

  SortedMap<Long, Table> tables() {
    return Collections.unmodifiableSortedMap(tables);
  }

  /** 0 in a database that was created and never used. */
  long log() {
    return log;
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
      case 3 -> in.varint(); // next file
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
        in.varint(); // level of a new table
        long number = in.varint();
        tables.put(number, new Table(number, in.varint(), key(in), key(in)));
      }
      case 9 -> previousLog = in.varint();
      default -> throw new IllegalArgumentException("a manifest edit with unknown tag " + tag);
    }
  }

  private static Bytes key(LevelInput in) {
    byte[] key = in.prefixed();
    if (key.length < KEY_TRAILER) {
      throw new IllegalArgumentException("a key of " + key.length + " bytes");
    }
    return Bytes.between(key, 0, key.length - KEY_TRAILER);
  }
}
