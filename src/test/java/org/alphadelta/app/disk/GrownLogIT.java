package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a real validator starts even if its write-ahead logs are far larger than its heap,
 * and that the logs stay small afterwards.
 */
@NotInMainnetBuild
@Tag("full")
class GrownLogIT {
  private static final long GROWN = 200L * 1024 * 1024;
  private static final long SMALL = 1024 * 1024;

  @TempDir private Path directory;

  @Test
  void aValidatorStartsWithALogLargerThanItsHeap() throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      List<Path> logs = logs(sole.home());
      assertThat(logs).hasSize(2);
      for (Path log : logs) {
        grow(log);
      }
      sole.start();
      sole.awaitBlocks(5);
      sole.stop();
      for (Path log : logs) {
        assertThat(log)
            .as("begun anew")
            .satisfies(l -> assertThat(Files.size(l)).isLessThan(SMALL));
      }
    }
  }

  private static List<Path> logs(Path home) throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("chains"))) {
      return files.filter(file -> file.endsWith("consensus.log")).toList();
    }
  }

  /**
   * Enlarges a write-ahead log by repeating its records, so that it still ends at the same height.
   */
  private static void grow(Path log) throws IOException {
    byte[] natural = Files.readAllBytes(log);
    int first = firstRecord(natural);
    try (OutputStream out = Files.newOutputStream(log, StandardOpenOption.APPEND)) {
      for (long size = natural.length; size < GROWN; size += natural.length - first) {
        out.write(natural, first, natural.length - first);
      }
    }
  }

  /**
   * Returns the length of the first record, which holds the file's salt and must not be repeated.
   */
  private static int firstRecord(byte[] log) {
    return 25 + java.nio.ByteBuffer.wrap(log).getInt(8);
  }
}
