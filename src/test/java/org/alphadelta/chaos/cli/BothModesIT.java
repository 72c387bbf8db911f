package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("full")
class BothModesIT {
  @Test
  void aBehaviourFromAJarActsInBothModes(@TempDir Path directory) throws IOException {
    Path jar = ChaosTerminal.usersJar(directory);
    Path file =
        Files.writeString(directory.resolve("a.conf"), "byzantine.v4 = [{ does = slow-prevotes }]");

    JsonNode both =
        new ChaosTerminal()
            .json(0, "run", file, "--on", "both", "--with", jar, "--out", directory.resolve("out"));

    assertThat(both.path("runs"))
        .allSatisfy(run -> assertThat(run.at("/fired/slow-prevotes").asLong()).isPositive())
        .extracting(run -> run.path("mode").asString())
        .containsExactly("sim", "real");
  }
}
