package org.alphadelta.app;

import org.alphadelta.core.OperatorError;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.home.LeftChains;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;

/** Converts the files of an earlier release at a start, before the node signs or opens a port. */
final class StartConversion {
  private StartConversion() {}

  /** The caller holds the home's lock. */
  static void convertHome(Disk disk, HomeLayout home) {
    try {
      Conversion.ofHome(disk, home).run();
    } catch (StoreDamage damage) {
      throw new LeftChains(disk, home).withDropAdvice(damage);
    }
  }

  /**
   * Converts the archive of a node that reads it, unless another process is serving it. A failure
   * is only logged, because the node can also convert the copies that it reads, after each start.
   */
  static void convertArchiveIfUnlocked(Disk disk, HomeLayout archive) {
    try {
      Conversion conversion = Conversion.ofHome(disk, archive);
      if (conversion.isDue() && HomeLock.findHolder(archive).isEmpty()) {
        try (HomeLock lock = HomeLock.acquire(archive)) {
          conversion.run();
        }
      }
    } catch (OperatorError | UnsafeState | DiskFailure failure) {
      LogCode.STORAGE_WRITE_FAILED.log("the archive is not converted: {}", failure.getMessage());
    }
  }
}
