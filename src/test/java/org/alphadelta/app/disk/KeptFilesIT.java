package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running node keeps, and for how long. */
@Simulated
@NotInMainnetBuild
class KeptFilesIT {
  private static final String OLD_BLOCK = "/network/alpha/block/7";

  @TempDir private Path directory;

  @Test
  void aCertificateOutlastsItsStateUntilItsOwnTimeIsOver() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      configure(sole, "adn.state.keep-heights = 100");
      sole.start();
      sole.awaitAlphaBlocks(200);
      assertThat(sole.get(OLD_BLOCK).body().hasNonNull("certificate")).isTrue();

      sole.stop();
      configure(sole, "adn.ledger.keep-certificates = 1s");
      sole.start();
      sole.until(
          OLD_BLOCK, block -> block.status() == 200 && !block.body().hasNonNull("certificate"));
    }
  }

  @Test
  void aStartDeletesTheCopyOfAKilledExport() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.stop();
      Path store =
          new HomeView(new HomeLayout(sole.home()))
              .databases().stream().filter(Files::isDirectory).findFirst().orElseThrow();
      Path copy = Files.createDirectory(store.resolve(".adn1"));
      Files.setLastModifiedTime(copy, FileTime.fromMillis(0));

      sole.start();

      assertThat(copy).doesNotExist();
    }
  }

  private static void configure(SoleValidator sole, String line) throws IOException {
    Files.writeString(
        new HomeLayout(sole.home()).config(), "\n" + line + "\n", StandardOpenOption.APPEND);
  }
}
