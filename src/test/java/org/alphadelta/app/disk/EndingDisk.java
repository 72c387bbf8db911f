package org.alphadelta.app.disk;

import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;

/**
 * A real disk that simulates the death of the process by failing every change after a given number
 * of changes.
 */
public final class EndingDisk {
  private static final Set<String> READING =
      Set.of("open", "exists", "list", "read", "size", "close");

  public final Disk disk = InterceptedDisk.of(new FileDisk(), this::before);
  private final int last;
  private int changes;

  /** Creates a disk on which only the first {@code last} changes succeed. */
  public EndingDisk(int last) {
    this.last = last;
  }

  public int changes() {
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
