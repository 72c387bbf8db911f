package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedStreamTest {
  @ParameterizedTest
  @CsvSource({"none,0", "node,3", "genesis,3", "governor,3", "ratifier,3"})
  void anExportWithoutAStreamIsNotOk(String stream, int exitCode, @TempDir Path directory)
      throws IOException {
    List<String> lines =
        JournalBook.upgraded().stream()
            .filter(record -> !record.stream().equals(stream))
            .map(record -> RecordJson.toExportJson(record).toString())
            .toList();
    Path file = Files.write(directory.resolve("export.jsonl"), lines);
    Typed typed = new Typed();
    assertThat(Main.run(typed.shell(), "journal", "verify", "--file", file.toString()))
        .isEqualTo(exitCode);
    assertThat(typed.out()).contains("no checkpoint");
  }
}
