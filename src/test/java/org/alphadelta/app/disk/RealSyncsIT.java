package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses {@code strace} to check that a real validator makes the system calls that sync its files.
 * Tests with a simulated disk would not notice if these calls were missing.
 */
@NotInMainnetBuild
class RealSyncsIT {
  /** Among so many small blocks, one syncs the segment. */
  private static final int SEGMENT_HEIGHTS = 34;

  private static final int HEIGHTS = 5;

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory;

  @Test
  void everyKindOfDurableFileIsSynced() throws IOException {
    Path calls = directory.resolve("calls");
    List<String> mappings = new ArrayList<>();
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Adn.RunningNode node = sole.start();
      Process observer = observe(node.pid(), calls);
      try {
        await().atMost(PATIENCE).until(() -> Files.exists(calls) || !observer.isAlive());
        assumeTrue(observer.isAlive(), "strace may not look at processes here");
        mappings.addAll(mappings(node.pid()));
        sole.awaitBlocks(HEIGHTS);
        mappings.addAll(mappings(node.pid()));
        sole.awaitAlphaBlocks(SEGMENT_HEIGHTS);
        sole.stop(); // the stop is journaled
      } finally {
        observer.destroy();
      }
    }
    String seen = Files.readString(calls);
    assertThat(seen).as("sign-state").containsPattern("sync\\(\\d+<[^>]*\\.state>");
    assertThat(seen).as("log of agreement").containsPattern("sync\\(\\d+<[^>]*/consensus\\.log>");
    assertThat(seen).as("segment").containsPattern("sync\\(\\d+<[^>]*\\.blocks>");
    List<String> synced = syncedThroughMemory(seen, mappings);
    assertThat(synced).as("journal").anyMatch(file -> file.contains("/journal/"));
    for (String chain : List.of("alpha", "delta")) {
      assertThat(synced)
          .filteredOn(file -> file.contains("/" + chain + "/blocks/"))
          .as("blocks of %s", chain)
          .hasSizeGreaterThanOrEqualTo(HEIGHTS / 2);
    }
  }

  /** Returns a process's memory mappings of files. LevelDB writes through such mappings. */
  private static List<String> mappings(long pid) throws IOException {
    return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "maps")).stream()
        .filter(line -> line.contains(" rw-s "))
        .toList();
  }

  /** Returns the memory mapping that each traced {@code msync} call synced. */
  private static List<String> syncedThroughMemory(String calls, List<String> mappings) {
    return Pattern.compile("msync\\(0x([0-9a-f]+), \\d+, MS_SYNC")
        .matcher(calls)
        .results()
        .map(call -> Long.parseUnsignedLong(call.group(1), 16))
        .flatMap(address -> mappings.stream().filter(m -> isIn(m, address)).limit(1))
        .toList();
  }

  private static boolean isIn(String mapping, long address) {
    String[] range = mapping.substring(0, mapping.indexOf(' ')).split("-", 2);
    return Long.parseUnsignedLong(range[0], 16) <= address
        && address < Long.parseUnsignedLong(range[1], 16);
  }

  private static Process observe(long pid, Path calls) {
    try {
      return new ProcessBuilder(
              "strace",
              "-f",
              "-y",
              "-e",
              "trace=fsync,fdatasync,msync",
              "-o",
              calls.toString(),
              "-p",
              String.valueOf(pid))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException absent) {
      assumeTrue(false, "strace is not installed");
      throw new IllegalStateException(absent);
    }
  }
}
