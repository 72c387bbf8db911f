package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeLayoutTest {
  @Test
  void aHomeWithItsOwnNodeKeyIsNoArchiveWhateverItsName(@TempDir Path directory)
      throws IOException {
    HomeLayout outer = new HomeLayout(directory);
    HomeLayout inner = outer.archive();
    create(inner.config());
    assertThat(inner.findHomeOfArchive()).isEmpty();

    create(outer.config());
    assertThat(inner.findHomeOfArchive()).contains(outer);

    create(inner.nodeKey());
    assertThat(inner.findHomeOfArchive()).isEmpty();
  }

  private static void create(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.createFile(file);
  }
}
