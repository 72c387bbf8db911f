package org.alphadelta.app;

import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileDisk;

/**
 * A real disk that simulates the death of the process by failing every change after a given number
 * of changes.
 */
final class EndingDisk {
  private static final Set<String> READING =
      Set.of("open", "exists", "list", "read", "size", "close");

  final Disk disk = InterceptedDisk.of(new FileDisk(), this::before);
  private final int last;
  private int changes;

  /** Creates a disk on which only the first {@code last} changes succeed. */
  EndingDisk(int last) {
    this.last = last;
  }

  int changes() {
    return changes;
  }

  private void before(String operation, Path path) {
    if (READING.contains(operation)) {
      return;
    }
    if (changes == last) {
      throw new DiskFailure(operation, path, "the process has ended");
    }
    changes++;
  }
}
