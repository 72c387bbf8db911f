package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.access.FailedSync;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LateFilesTest {
  @Test
  void anArchiveThatItsNodeConvertsIsStartedAgainLater(@TempDir Path directory) throws IOException {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectories(home.archive().root());
    try (HomeLock node = HomeLock.acquire(home)) {
      try (HomeLock converting = HomeLock.acquire(home.archive())) {
        assertThatThrownBy(() -> LateFiles.awaitUnlocked(home.archive(), line -> {}))
            .isInstanceOfSatisfying(
                OperatorError.class,
                error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NOT_READY));
      }
      LateFiles.awaitUnlocked(home.archive(), line -> {});
    }
  }

  @Test
  void refusesAHomeWhoseSyncHasFailedDuringTheWait(@TempDir Path other) {
    HomeLayout home = new HomeLayout(other);
    HomeLock stopping = HomeLock.acquire(home);

    assertThatThrownBy(
            () ->
                LateFiles.awaitUnlocked(
                    home,
                    waiting -> {
                      new AtomicFile(new FileDisk(), FailedSync.markerOfThisBoot(home))
                          .replace(Bytes.EMPTY);
                      stopping.close();
                    }))
        .hasMessageContaining("a sync has failed");
  }
}
