package org.alphadelta.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedLogTest {
  @Test
  void putsAllLinesOnTheClockOfTheRunEvenIfTheyAreDamaged(@TempDir Path run) throws IOException {
    Path logs = Files.createDirectory(run.resolve("logs"));
    Files.write(
        logs.resolve("runner.log"),
        List.of(
            "2027-01-01T00:00:01Z INFO  command.typed adn init",
            "2027-01-01T00:00:02Z INFO  " + MergedLog.CLOCK_STARTED,
            "2027-01-01T00:00:05Z WARN  command.failed"));
    Files.write(
        logs.resolve("v1.log"),
        List.of(
            "a warning of the JVM",
            "2027-01-01T02:00:03.500+02:00 INFO  in another zone",
            "2027-01-2027-01-01T00:00:04Z INFO  torn, and not UTF-8: Ã",
            "2027-01-01T00:00:06.000Z ERROR node.failed"),
        StandardCharsets.ISO_8859_1);

    assertThat(MergedLog.readAll(run).lines())
        .map(line -> line.source() + " " + line.millis())
        .containsExactly(
            "runner -1000", "runner 0", "v1 1500", "v1 1500", "v1 1500", "runner 3000", "v1 4000");
  }
}
