package org.alphadelta.storage.leveldb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.storage.disk.DiskFailure;
import org.iq80.leveldb.impl.DbLock;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.InternalKeyComparator;
import org.iq80.leveldb.impl.InternalUserComparator;
import org.iq80.leveldb.impl.TableCache;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.impl.VersionSet;
import org.iq80.leveldb.table.BytewiseComparator;

/**
 * Keeps the pure Java engine from using a file number twice.
 *
 * <p>A killed process can leave a log or a manifest whose number the current manifest has not
 * recorded as used. iq80 0.12 hands out that number again and writes over the old file without
 * truncating it. It also replays such a log again at later starts, which brings old values back.
 * Native LevelDB has neither fault.
 */
final class FileNumbers {
  private FileNumbers() {}

  /**
   * Moves the counter of a closed database past its logs, and deletes unfinished manifests. The
   * change is atomic. Does nothing if there is no readable database.
   *
   * @throws DiskFailure if the directory is locked or cannot be written
   */
  static void raiseCounterPastExistingFiles(Path directory) {
    LevelDirectory.readLiveManifest(directory)
        .ifPresent(
            live -> raiseCounterPastExistingFiles(directory.toFile(), live.nextFileNumber()));
  }

  private static void raiseCounterPastExistingFiles(File directory, long next) {
    List<File> unrecorded =
        Filename.listFiles(directory).stream()
            .filter(file -> file.getName().matches("MANIFEST-[0-9]+|[0-9]+\\.log"))
            .filter(file -> parseFileNumber(file) >= next)
            .toList();
    if (unrecorded.isEmpty()) {
      return;
    }
    try {
      DbLock lock = new DbLock(new File(directory, Filename.lockFileName()));
      try {
        for (File file : unrecorded) {
          if (file.getName().startsWith("MANIFEST-")) {
            Files.delete(file.toPath());
          }
        }
        writeManifestWithCounterAbove(
            directory, unrecorded.stream().mapToLong(FileNumbers::parseFileNumber).max().orElse(0));
      } finally {
        lock.release();
      }
    } catch (IOException e) {
      throw new DiskFailure("open LevelDB", directory.toPath(), e);
    }
  }

  /** Writes a new manifest whose counter is above {@code highest}. */
  private static void writeManifestWithCounterAbove(File directory, long highest)
      throws IOException {
    InternalKeyComparator order = new InternalKeyComparator(new BytewiseComparator());
    TableCache tables = new TableCache(directory, 1, new InternalUserComparator(order), true);
    VersionSet versions = new VersionSet(directory, tables, order);
    try {
      versions.recover();
      long taken = versions.getNextFileNumber();
      while (taken < highest) {
        taken = versions.getNextFileNumber();
      }
      versions.logAndApply(new VersionEdit());
    } finally {
      versions.destroy();
      tables.close();
    }
  }

  private static long parseFileNumber(File file) {
    return Filename.parseFileName(file).getFileNumber();
  }
}
