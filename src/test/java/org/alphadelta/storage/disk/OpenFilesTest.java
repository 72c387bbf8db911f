package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  @Test
  void keepsOnlyTheLastUsedFilesOpen(@TempDir Path folder) throws IOException {
    List<DiskFile> handles = new ArrayList<>();
    try (OpenFiles pool = new OpenFiles(new FileDisk(), 2)) {
      for (String name : List.of("a", "b", "a", "c")) {
        handles.add(pool.read(Files.writeString(folder.resolve(name), name), file -> file));
      }

      assertThat(handles.get(2)).isSameAs(handles.get(0));
      assertThat(handles.get(0).size()).isOne();
      assertClosed(handles.get(1));
    }
    handles.forEach(OpenFilesTest::assertClosed);
  }

  private static void assertClosed(DiskFile file) {
    assertThatThrownBy(() -> file.read(0, 1)).isInstanceOf(DiskFailure.class);
  }
}
