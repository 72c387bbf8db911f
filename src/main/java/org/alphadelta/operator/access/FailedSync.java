package org.alphadelta.operator.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Keeps a node or a signer down after a failed sync, because Docker and Kubernetes restart it
 * whatever its exit code. Until the next boot, Linux may show data that the disk has lost. So the
 * marker names the boot, and needs no sync itself: it has to last only as long as that data.
 */
final class FailedSync {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private FailedSync() {}

  static void mark(HomeLayout home) {
    try {
      Files.writeString(home.failedSyncMarker(), readOrEmpty(BOOT_ID));
    } catch (IOException e) {
      // The file stays empty, or the disk takes no new files, of which a start needs several.
    }
  }

  /** Fails with exit code 10 unless the home has no marker, or one of another boot. */
  static void requireNoneSinceBoot(HomeLayout home) {
    Path marker = home.failedSyncMarker();
    if (Files.exists(marker) && readOrEmpty(BOOT_ID).startsWith(readOrEmpty(marker))) {
      throw OperatorError.safetyStop(
          "safety stop: a sync has failed since this machine started, so it may show data that the"
              + " disk has lost. Repair the disk and reboot, or mount the volume anew and delete "
              + marker
              + ". See docs/monitoring/damage.md#a-sync-has-failed.");
    }
  }

  private static String readOrEmpty(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return "";
    }
  }
}
