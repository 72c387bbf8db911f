package org.alphadelta.store.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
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
