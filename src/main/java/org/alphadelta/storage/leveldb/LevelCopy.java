package org.alphadelta.storage.leveldb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.Underway;

/**
 * Copies a LevelDB that another process may be writing, without locking or changing it. The copy is
 * the database as a crash could have left it at some moment during the call.
 *
 * <p>The manifest is copied first, then the logs that it needs, and then the tables that it lists.
 * A compaction may delete one of these files in between, and the steps are then repeated. Tables
 * never change, so each is copied only once, also by later calls with the same target.
 */
public record LevelCopy(Path from, Path to) {
  private static final String CURRENT = "CURRENT";
  private static final int ATTEMPTS = 20;

  public static boolean isDatabase(Path directory) {
    return FileStatus.exists(directory.resolve(CURRENT));
  }

  /** Copies or links a file, and replaces {@code to}. */
  public interface Copier {
    void copy(Path file, Path to) throws IOException;
  }

  /**
   * Like {@link #update}, but shares the tables through hard links where the file system allows it.
   * Such a copy is quick and small, but no backup.
   */
  public void updateWithLinks() throws IOException {
    update(FileCopy::linkOrCopy);
  }

  /**
   * Creates or updates the copy. The copy of a damaged database is damaged too.
   *
   * @param tables copies each table that the copy lacks
   */
  public void update(Copier tables) throws IOException {
    Files.createDirectories(to);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      copyLiveFiles(tables);
      if (isDatabase(to) && LevelFiles.checkBeforeOpening(to).damages().isEmpty()) {
        return;
      }
    }
  }

  private void copyLiveFiles(Copier tables) throws IOException {
    Set<Path> kept = new HashSet<>();
    copy(from.resolve(CURRENT), LevelCopy::copyIfChanged, kept);
    for (String name : new FileDisk().list(from)) {
      if (name.startsWith("MANIFEST-")) {
        copy(from.resolve(name), LevelCopy::copyIfChanged, kept);
      }
    }
    Optional<LevelManifest> live = LevelDirectory.readLiveManifest(to);
    if (live.isEmpty()) {
      return;
    }
    for (Path log : LevelDirectory.listLiveLogs(from, live.get())) {
      copy(log, LevelCopy::copyIfChanged, kept);
      if (!FileStatus.exists(to.resolve(from.relativize(log)))) {
        // Without its newest log, the copy would look intact but be older than this call.
        Files.delete(to.resolve(CURRENT));
        return;
      }
    }
    for (LevelManifest.Table table : live.get().tables().values()) {
      if (table.isCompleteIn(to)) {
        kept.add(table.pathIn(to));
      } else {
        copy(table.pathIn(from), tables, kept);
      }
    }
    for (String name : new FileDisk().list(to)) {
      if (!kept.contains(to.resolve(name)) && !FileStatus.isDirectory(to.resolve(name))) {
        Files.delete(to.resolve(name));
      }
    }
  }

  private static void copyIfChanged(Path file, Path copy) throws IOException {
    if (!FileStatus.exists(copy) || Files.mismatch(file, copy) >= 0) {
      FileCopy.copy(file, copy);
    }
  }

  private void copy(Path file, Copier copier, Set<Path> kept) throws IOException {
    Path copy = to.resolve(from.relativize(file));
    try {
      Underway.reportProgress();
      copier.copy(file, copy);
      kept.add(copy);
    } catch (NoSuchFileException compacted) {
      Files.deleteIfExists(copy);
    }
  }
}
