package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class UpgradeBenchTest {
  @Test
  void anUnknownSituationIsAUsageErrorThatListsTheKnownOnes() {
    StringWriter err = new StringWriter();
    CommandLine bench = BenchMain.commandLine().setErr(new PrintWriter(err, true));
    assertThat(bench.execute("upgrade", "--situation", "nobody")).isEqualTo(2);
    assertThat(err.toString()).contains("--situation", "all-present", "one-dead");
  }

  @Test
  void aFailedBenchmarkPrintsOneLine(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "no directory");
    StringWriter err = new StringWriter();
    CommandLine bench = BenchMain.commandLine().setErr(new PrintWriter(err, true));
    assertThat(bench.execute("upgrade", "--dir", file.toString())).isEqualTo(1);
    assertThat(err.toString().lines()).hasSize(2).last().asString().startsWith("adn: ");
  }
}
