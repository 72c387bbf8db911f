package org.alphadelta.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentLogTest {
  @Test
  void keepsTheNewestLinesOfAllRunsInBoundedSpace(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("recent.log");
    int half = RecentLog.MAX_FILE_BYTES / 2;
    for (String run : List.of("a", "bcde", "f", "g")) {
      try (RecentLog log = new RecentLog(file)) {
        for (int i = 0; i < run.length(); i++) {
          log.write(run.substring(i, i + 1).repeat(half).getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    assertThat(RecentLog.files(file).getFirst()).hasContent("e".repeat(half) + "f".repeat(half));
    assertThat(file).hasContent("g".repeat(half));
  }
}
