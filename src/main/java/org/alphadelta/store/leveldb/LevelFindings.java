package org.alphadelta.store.leveldb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreDamage;

/** What was found so far in the files of one LevelDB that differs from what was written. */
final class LevelFindings {
  private final List<LevelFiles.Damage> damages = new ArrayList<>();
  private final List<LevelFiles.Torn> torn = new ArrayList<>();

  /** Receives a log's records in order. */
  interface Content {
    /**
     * @throws IllegalArgumentException when nobody can have written this
     */
    void take(long offset, byte[] record);
  }

  void damaged(Path file, long offset, String what) {
    damages.add(new LevelFiles.Damage(file, offset, what));
  }

  void unreadable(DiskFailure failure) {
    StoreDamage damage = StoreDamage.of(failure);
    damaged(damage.file(), 0, damage.what());
  }

  /** Reads a log and finds every place where it breaks off. */
  void readLog(Path path, LevelLog.Content whose, int wanted, Content content) {
    try (LevelInputFile file = LevelInputFile.open(path)) {
      LevelLog.read(
          file,
          whose,
          wanted,
          new LevelLog.Records() {
            @Override
            public void take(long offset, byte[] record) {
              try {
                content.take(offset, record);
              } catch (IllegalArgumentException impossible) {
                // Its checksum holds all the same.
                damaged(path, offset, String.valueOf(impossible.getMessage()));
              }
            }

            @Override
            public void broken(LevelLog.Fault fault) {
              if (fault.torn()) {
                torn.add(new LevelFiles.Torn(path, fault.offset()));
              } else {
                damaged(path, fault.offset(), fault.what());
              }
            }
          });
    } catch (DiskFailure failure) {
      unreadable(failure);
    }
  }

  boolean hasDamages() {
    return !damages.isEmpty();
  }

  boolean isEmpty() {
    return damages.isEmpty() && torn.isEmpty();
  }

  /** A file that disappears while LevelDB has the database open was not needed any more. */
  void forgetDeleted() {
    damages.removeIf(damage -> !Files.exists(damage.file()));
  }

  LevelFiles.Report report() {
    return new LevelFiles.Report(damages, torn);
  }
}
