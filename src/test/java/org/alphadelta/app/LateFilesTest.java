package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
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
}
