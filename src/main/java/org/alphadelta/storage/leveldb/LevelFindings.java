package org.alphadelta.storage.leveldb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.StoreDamage;

/** Collects the damage and incomplete writes found in the files of one LevelDB. */
final class LevelFindings {
  private final List<LevelFiles.Damage> damages = new ArrayList<>();
  private final List<LevelFiles.Torn> torn = new ArrayList<>();

  /** Receives a log's records in order. */
  interface Content {
    /**
     * Receives one record and its byte offset.
     *
     * @throws IllegalArgumentException if the record's content is invalid
     */
    void accept(long offset, byte[] record);
  }

  void addDamage(Path file, long offset, String what) {
    damages.add(new LevelFiles.Damage(file, offset, what));
  }

  void addReadFailure(DiskFailure failure) {
    damages.add(LevelFiles.Damage.of(StoreDamage.of(failure)));
  }

  /**
   * Reads a LevelDB log and passes each valid record to {@code content}. Adds any corruption or
   * incomplete write to the problems that this object collects.
   */
  void readLog(Path path, LevelLog.Content whose, int wanted, Content content) {
    try (LevelInputFile file = LevelInputFile.open(path)) {
      LevelLog.read(
          file,
          whose,
          wanted,
          new LevelLog.Records() {
            @Override
            public void onRecord(long offset, byte[] record) {
              try {
                content.accept(offset, record);
              } catch (IllegalArgumentException impossible) {
                // The checksum is valid, but the content is not.
                addDamage(path, offset, String.valueOf(impossible.getMessage()));
              }
            }

            @Override
            public void onFault(LevelLog.Fault fault) {
              if (fault.torn()) {
                torn.add(new LevelFiles.Torn(path, fault.offset()));
              } else {
                addDamage(path, fault.offset(), fault.what());
              }
            }
          });
    } catch (DiskFailure failure) {
      addReadFailure(failure);
    }
  }

  boolean hasDamages() {
    return !damages.isEmpty();
  }

  boolean isEmpty() {
    return damages.isEmpty() && torn.isEmpty();
  }

  /**
   * Forgets the damage that was reported for files that no longer exist. An open LevelDB deletes
   * files that it no longer needs, so their disappearance during a check is not damage.
   */
  void ignoreDeletedFiles() {
    damages.removeIf(damage -> !FileStatus.exists(damage.file()));
  }

  LevelFiles.Report toReport() {
    return new LevelFiles.Report(damages, torn);
  }
}
