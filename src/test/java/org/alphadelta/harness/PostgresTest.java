package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresTest {
  @Test
  void comparesVersionsAsNumbers(@TempDir Path installed) throws IOException {
    for (String version : List.of("9.6", "17", "15", "old")) {
      Path programs = Files.createDirectories(installed.resolve(version).resolve("bin"));
      assertThat(Files.createFile(programs.resolve("initdb")).toFile().setExecutable(true))
          .isTrue();
    }
    assertThat(Postgres.findNewestPrograms(installed)).contains(installed.resolve("17/bin"));
  }
}
