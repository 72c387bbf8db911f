package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A home on LevelDB's Java engine, and its way back to the native one. */
@NotInMainnetBuild
@EnabledOnOs(OS.LINUX)
@Tag("full")
class JavaEngineIT {
  @TempDir private Path directory;

  /** The Java engine syncs only the last megabyte of a mapped log. */
  @Test
  void mapsNoLogAndIsRecordedUntilTheNativeEngineTakesOver() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      Adn.RunningNode node = sole.startOn(LevelEngine.JAVA);
      sole.awaitAlphaBlocks(2);
      assertThat(Files.readAllLines(Path.of("/proc/" + node.pid() + "/maps")))
          .filteredOn(line -> line.endsWith(".log"))
          .isEmpty();
      sole.stop();
      assertThat(home.root().resolve("engine")).hasContent("java");

      try (DbImpl journal = (DbImpl) LevelEngine.JAVA.open(home.journal())) {
        journal.compactRange(0, Slices.EMPTY_SLICE, Slices.wrappedBuffer(new byte[] {-1}));
      }
      assertThat(sole.start().log()).contains(home.journal() + ": corrected");
      sole.awaitAlphaBlocks(2);
      sole.stop();

      assertThat(home.root().resolve("engine")).doesNotExist();
      assertThat(Adn.run("journal", "verify", "--home", home.root().toString()).exitCode())
          .isZero();
    }
  }
}
