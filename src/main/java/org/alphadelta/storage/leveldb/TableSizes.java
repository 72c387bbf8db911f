package org.alphadelta.storage.leveldb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.iq80.leveldb.impl.DbLock;
import org.iq80.leveldb.impl.FileChannelLogWriter;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.table.BytewiseComparator;
import org.iq80.leveldb.util.Slices;

/**
 * Repairs a database of the Java engine, so that the native engine can read it.
 *
 * <p>When iq80 0.12 compacts, its manifest gives each new table 4 bytes more than the file has. The
 * native engine looks for the footer at the recorded size, and refuses the table. The tables
 * themselves are right, so only the manifest is replaced. Both engines read the result.
 */
final class TableSizes {
  /** Both engines delete a file with this name, if a crash leaves it behind. */
  private static final String UNFINISHED = "000000.dbtmp";

  private TableSizes() {}

  /**
   * Corrects the manifest of a closed database, atomically and durably. Does nothing if the sizes
   * are right, or if there is no readable database.
   *
   * @throws DiskFailure if the directory is locked or cannot be written
   */
  static void repair(Path directory) {
    LevelDirectory.readLiveManifest(directory).ifPresent(live -> repair(directory, live));
  }

  private static void repair(Path directory, LevelManifest live) {
    Set<LevelManifest.Table> overstated =
        live.tables().values().stream()
            .filter(table -> isOverstated(directory, table))
            .collect(Collectors.toSet());
    if (overstated.isEmpty()) {
      return;
    }
    try {
      DbLock lock = new DbLock(directory.resolve(Filename.lockFileName()).toFile());
      try {
        Path manifest = LevelDirectory.findManifestFile(directory).orElseThrow();
        replaceManifest(directory, manifest, buildCorrectedManifest(manifest, live, overstated));
      } finally {
        lock.release();
      }
    } catch (IOException e) {
      throw new DiskFailure("repair LevelDB", directory, e);
    }
    LogCode.STORAGE_REPAIRED.log(
        "{}: corrected the recorded sizes of the tables that LevelDB's Java engine wrote",
        directory);
  }

  /** A table that has really lost 4 bytes has no valid footer. */
  private static boolean isOverstated(Path directory, LevelManifest.Table table) {
    Path path = table.pathIn(directory);
    if (table.size() - path.toFile().length() != Integer.BYTES) {
      return false;
    }
    LevelFindings found = new LevelFindings();
    try (LevelInputFile file = LevelInputFile.open(path)) {
      return new LevelTable(path, file, new byte[0], found).readNextBlock(entry -> {})
          && !found.hasDamages();
    }
  }

  /** Returns a single edit that describes the whole database. */
  private static VersionEdit buildCorrectedManifest(
      Path manifest, LevelManifest live, Set<LevelManifest.Table> overstated) {
    VersionEdit whole = new VersionEdit();
    whole.setComparatorName(new BytewiseComparator().name());
    whole.setLogNumber(live.logNumber());
    whole.setPreviousLogNumber(live.previousLogNumber());
    whole.setNextFileNumber(live.nextFileNumber());
    whole.setLastSequenceNumber(live.lastSequence());
    Map<Long, FileMetaData> recorded = readTables(manifest, live);
    for (LevelManifest.Table table : live.tables().values()) {
      FileMetaData keys = Objects.requireNonNull(recorded.get(table.number()));
      long size = table.size() - (overstated.contains(table) ? Integer.BYTES : 0);
      whole.addFile(
          (int) table.level(), table.number(), size, keys.getSmallest(), keys.getLargest());
    }
    return whole;
  }

  /**
   * Returns the live tables by number. Unlike in {@code live}, their keys have sequence numbers.
   */
  private static Map<Long, FileMetaData> readTables(Path manifest, LevelManifest live) {
    Map<Long, FileMetaData> tables = new HashMap<>();
    LevelFindings found = new LevelFindings();
    found.readLog(
        manifest,
        LevelLog.Content.OWN,
        LevelFiles.BATCH_BYTES,
        (offset, edit) -> {
          for (FileMetaData table :
              new VersionEdit(Slices.wrappedBuffer(edit)).getNewFiles().values()) {
            if (live.tables().containsKey(table.getNumber())) {
              tables.put(table.getNumber(), table);
            }
          }
        });
    found.toReport().requireUndamaged();
    return tables;
  }

  private static void replaceManifest(Path directory, Path manifest, VersionEdit content)
      throws IOException {
    Path unfinished = directory.resolve(UNFINISHED);
    FileChannelLogWriter writer = new FileChannelLogWriter(unfinished.toFile(), 0);
    try {
      writer.addRecord(content.encode(), /* force= */ true);
    } finally {
      writer.close();
    }
    // The writer ignores a short write, as on a full disk.
    LevelFindings found = new LevelFindings();
    found.readLog(unfinished, LevelLog.Content.OWN, 0, (offset, edit) -> {});
    if (!found.isEmpty()) {
      throw new IOException("the new manifest is incomplete");
    }
    FileDisk disk = new FileDisk();
    disk.rename(unfinished, manifest);
    disk.syncDirectory(directory);
  }
}
