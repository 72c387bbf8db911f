package org.alphadelta.store.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
  /** The test looks at the handle, because file modes do not stop root. */
  @Test
  void needsNoPermissionToWrite(@TempDir Path directory) throws IOException {
    Path path = Files.writeString(directory.resolve("file"), "abc");
    try (OpenFiles files = new OpenFiles(new FileDisk(), 1)) {
      assertThat(files.read(path, 1, 2)).isEqualTo(Bytes.utf8("bc"));
      DiskFile handle = files.read(path, file -> file);
      assertThatThrownBy(() -> handle.truncate(0)).isInstanceOf(NonWritableChannelException.class);
    }
  }
}
