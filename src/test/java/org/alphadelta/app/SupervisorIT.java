package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code deploy/adn-run} with a fake launcher that exits with a given sequence of codes. */
class SupervisorIT {
  private static final long PATIENCE_SECONDS = 30;

  /** Exits with the next code in the list. If the list is empty, it runs until it is stopped. */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      cd "$(dirname "$0")" || exit 99
      trap 'echo told >>starts; exit 143' TERM
      echo "${ADN_BUILD:-any} $*" >>starts
      code=$(head -n 1 codes)
      sed 1d codes >codes.new && mv codes.new codes
      [ -n "$code" ] && exit "$code"
      while :; do sleep 0.1; done
      """;

  @TempDir private Path directory;

  @Test
  void crashesAreOvercomeAndTheLauncherChoosesTheBuild() throws Exception {
    assertThat(run(1, 12, 3, 10)).isEqualTo(10);
    assertThat(starts()).hasSize(4).containsOnly("any start --home home");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 10, 11, 143})
  void whatMustNotBeStartedAgainIsNot(int code) throws Exception {
    assertThat(run(code, 0)).isEqualTo(code);
    assertThat(starts()).hasSize(1);
  }

  @Test
  void theNodeIsToldToStop() throws Exception {
    Process process = start();
    await().atMost(Duration.ofSeconds(PATIENCE_SECONDS)).until(() -> !starts().isEmpty());
    process.destroy();
    assertThat(end(process)).isEqualTo(143);
    assertThat(starts()).hasSize(2).endsWith("told");
  }

  @Test
  void aHangupStopsNeitherTheScriptNorItsChildren() throws Exception {
    Process process = start();
    await().atMost(Duration.ofSeconds(PATIENCE_SECONDS)).until(() -> !starts().isEmpty());
    long node = process.children().findFirst().orElseThrow().pid();

    SystemCommand.run(List.of("sh", "-c", "kill -HUP " + process.pid() + " " + node));
    process.destroy();

    assertThat(end(process)).isEqualTo(143);
    assertThat(starts()).hasSize(2).endsWith("told");
    assertThat(lines("out")).singleElement().asString().contains("SIGTERM");
  }

  private int run(int... codes) throws IOException, InterruptedException {
    return end(start(codes));
  }

  private static int end(Process process) throws InterruptedException {
    assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  private Process start(int... codes) throws IOException {
    Path launcher = Files.writeString(directory.resolve("adn"), LAUNCHER);
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    Files.createDirectories(directory.resolve("home"));
    StringBuilder lines = new StringBuilder();
    for (int code : codes) {
      lines.append(code).append('\n');
    }
    Files.writeString(directory.resolve("codes"), lines);
    Path script = Path.of(System.getProperty("adn.basedir"), "deploy", "adn-run");
    ProcessBuilder builder =
        new ProcessBuilder("sh", script.toString(), "home")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile());
    builder.environment().put("ADN", launcher.toString());
    builder.environment().put("ADN_PAUSE", "0");
    builder.environment().put("ADN_BUILD", "dev");
    return builder.start();
  }

  private List<String> starts() throws IOException {
    return lines("starts");
  }

  private List<String> lines(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
