package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.alphadelta.app.Runbook;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types the line of {@code docs/runbooks/restore.md} that deletes old backups. */
class BackupPruningTest {
  private static final String TODAY = "2030-01-31";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"backups, true", "linked-disk, true", "backups, false"})
  void deletesOnlyOldNightlyBackupsOnceTodaysExists(String folder, boolean hasToday)
      throws IOException {
    Path disk = Files.createDirectory(directory.resolve(folder));
    if (!folder.equals("backups")) {
      Files.createSymbolicLink(directory.resolve("backups"), disk);
    }
    Path expired = createFolder(disk.resolve("2030-01-22"), 9);
    List<Path> kept =
        List.of(
            createFolder(disk.resolve("2030-01-24"), 7),
            createFolder(disk.resolve("before-the-upgrade"), 30),
            createFolder(disk.resolve("lost+found"), 30));
    if (hasToday) {
      createFolder(disk.resolve(TODAY), 0);
    }

    String row =
        Runbook.named("restore")
            .text()
            .lines()
            .filter(line -> line.startsWith("| keep one week"))
            .findFirst()
            .orElseThrow();
    String script =
        "date() { echo %s; }; cd \"$0\" && %s; true".formatted(TODAY, row.split("`", -1)[1]);
    SystemCommand.run(List.of("sh", "-c", script, directory.toString()));

    assertThat(Files.exists(expired)).isEqualTo(!hasToday);
    assertThat(kept).allMatch(Files::exists);
  }

  private static Path createFolder(Path folder, int ageDays) throws IOException {
    Files.createDirectories(folder.resolve("home"));
    return Files.setLastModifiedTime(
        folder, FileTime.from(Instant.now().minus(Duration.ofDays(ageDays))));
  }
}
