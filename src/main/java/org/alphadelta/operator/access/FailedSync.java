package org.alphadelta.operator.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Keeps a node or a signer down after a failed sync, because Docker and Kubernetes restart it
 * whatever its exit code. Until the next boot, Linux may show data that the disk has lost. So the
 * marker belongs to one boot, and needs no sync itself: it has to last only as long as that data.
 */
public final class FailedSync {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private FailedSync() {}

  /** The boot is in the name, because a full or failing disk may lose a new file's content. */
  public static Path markerOfThisBoot(HomeLayout home) {
    return home.root().resolve("sync-failed-" + readBootId());
  }

  static void mark(HomeLayout home) {
    try {
      Files.createFile(markerOfThisBoot(home));
    } catch (IOException e) {
      // It exists already, or the disk takes no new files, of which a start needs several.
    }
  }

  /** Fails with exit code 10 if the home has a marker of this boot. */
  static void requireNoneSinceBoot(HomeLayout home) {
    Path marker = markerOfThisBoot(home);
    if (Files.exists(marker)) {
      throw OperatorError.safetyStop(
          "safety stop: a sync has failed since this machine started, so it may show data that the"
              + " disk has lost. Repair the disk and reboot, or mount the volume anew and delete "
              + marker
              + ". See docs/monitoring/damage.md#a-sync-has-failed.");
    }
  }

  private static String readBootId() {
    try {
      return Files.readString(BOOT_ID).strip();
    } catch (IOException e) {
      return "unknown";
    }
  }
}
