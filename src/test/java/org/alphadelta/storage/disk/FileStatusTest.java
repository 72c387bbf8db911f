package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.ChainPointer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStatusTest {
  @TempDir private Path directory;

  private final Disk disk = new FileDisk();

  @Test
  void aFolderThatCannotBeEnteredIsNotEmpty() throws IOException {
    HomeLayout home = new HomeLayout(directory);
    Files.createSymbolicLink(home.signing(), home.signing()); // Even root cannot enter this.

    assertThatThrownBy(() -> disk.list(home.signing())).isInstanceOf(DiskFailure.class);
    assertThatThrownBy(() -> disk.read(home.signingOriginFile(), 1))
        .isInstanceOf(DiskFailure.class);
    assertThatThrownBy(new FileTree(disk, directory)::bytes).isInstanceOf(DiskFailure.class);
  }

  @Test
  void aChainPointerThatThisUserMayNotReadIsNotMissing() {
    Disk denying =
        InterceptedDisk.of(
            disk,
            (operation, path) -> {
              throw new DiskFailure(operation, path, new AccessDeniedException(path.toString()));
            });

    assertThatThrownBy(new ChainPointer(denying, new HomeLayout(directory))::readIfIntact)
        .isInstanceOf(DiskFailure.class);
  }

  @Test
  void nothingIsBelowAMissingFolderOrARegularFile() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));

    assertThat(disk.exists(directory.resolve("missing/a"))).isFalse();
    assertThat(disk.exists(file.resolve("a/b"))).isFalse();
    assertThat(disk.list(file.resolve("a"))).isEmpty();
  }
}
