package org.alphadelta.storage.disk;

import java.nio.file.Path;

/**
 * The directory for damaged files and incomplete writes. They are kept for the operator, and the
 * node never reads or overwrites them.
 */
public final class Quarantine {
  private static final int LIMIT = 10_000;
  private static final int PIECE = 1 << 20;

  private final Disk disk;
  private final Path directory;

  public Quarantine(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.directory = home.quarantine();
  }

  /**
   * Moves a file or directory into quarantine, durably, and returns its new path. The name gets the
   * next free number as a suffix. A directory that is a mount point or a link stays behind, empty.
   */
  public Path moveIn(Path file) {
    Path to = nextFreePath(file);
    new FileTree(disk, file).moveTo(to);
    return to;
  }

  /** Truncates a file at byte {@code from} and saves the removed bytes in quarantine, durably. */
  public Path truncateAndSaveTail(Path file, long from) {
    Path to = nextFreePath(file);
    try (DiskFile cut = disk.open(file);
        DiskFile kept = disk.create(to)) {
      for (long at = from; at < cut.size(); at += PIECE) {
        kept.append(cut.read(at, PIECE));
      }
      kept.sync();
      disk.syncDirectory(directory);
      cut.truncate(from);
      cut.sync();
    }
    return to;
  }

  private Path nextFreePath(Path file) {
    disk.mkdirs(directory);
    for (int number = 1; number <= LIMIT; number++) {
      Path to = directory.resolve(file.getFileName() + "." + number);
      if (!disk.exists(to)) {
        return to;
      }
    }
    throw new DiskFailure(
        "quarantine",
        file,
        directory + " already holds " + LIMIT + " files with this name; remove some of them");
  }
}
