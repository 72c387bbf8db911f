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
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code deploy/adn-run} with a fake launcher that exits with a given sequence of codes. */
class SupervisorIT {
  private static final long PATIENCE_SECONDS = 30;

  /**
   * The fake launcher script. It exits with the next code in the list, where 20 means a handover.
   * If the list is empty, it runs until it is stopped.
   */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      cd "$(dirname "$0")" || exit 99
      if [ "$2" = --archive ]; then
        trap 'echo told >>archives; exit 143' TERM
        echo "$ADN_BUILD $ADN_P2P_PORT $ADN_REST_PORT $*" >>archives
        while :; do sleep 0.1; done
      fi
      trap 'echo told >>starts; exit 143' TERM
      echo "$ADN_BUILD $*" >>starts
      code=$(head -n 1 codes)
      sed 1d codes >codes.new && mv codes.new codes
      [ "$code" = 20 ] && mkdir -p home/chains/testnet-g0 && echo "mainnet 0" >home/chains/current
      [ -n "$code" ] && exit "$code"
      while :; do sleep 0.1; done
      """;

  @TempDir private Path directory;

  @Test
  void theMainnetBuildGoesOnAfterAHandoverAndCrashesAreOvercome() throws Exception {
    assertThat(run(1, 20, 12, 3, 10)).isEqualTo(10);
    assertThat(starts())
        .containsExactly(
            "network-upgrades start --home home",
            "network-upgrades start --home home",
            "mainnet start --home home",
            "mainnet start --home home",
            "mainnet start --home home");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 10, 11, 143})
  void whatMustNotBeStartedAgainIsNot(int code) throws Exception {
    assertThat(run(code, 0)).isEqualTo(code);
    assertThat(starts()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "lainnet 0"})
  void aDamagedPointerLeavesTheChoiceToTheConfiguration(String content) throws Exception {
    SoleValidator.initialize(directory.resolve("home"), NetworkId.MAINNET);
    Files.writeString(
        Files.createDirectories(directory.resolve("home/chains")).resolve("current"), content);

    assertThat(run(0)).isZero();
    assertThat(starts()).containsExactly("mainnet start --home home");
  }

  @Test
  void aHomeThatWasMadeForMainnetGetsThatBuild() throws Exception {
    SoleValidator.initialize(directory.resolve("home"), NetworkId.MAINNET);

    assertThat(run(0)).isZero();

    assertThat(starts()).containsExactly("mainnet start --home home");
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

  @Test
  void anArchiveRunsBesideMainnetAsSoonAsThereIsOneAndEndsWithIt() throws Exception {
    Process process = start(20);
    await().atMost(Duration.ofSeconds(PATIENCE_SECONDS)).until(() -> starts().size() == 2);
    assertThat(lines("archives")).isEmpty();

    Files.createFile(
        Files.createDirectories(directory.resolve("home/archive/chains")).resolve("current"));
    await().atMost(Duration.ofSeconds(PATIENCE_SECONDS)).until(() -> !lines("archives").isEmpty());
    process.destroy();

    assertThat(end(process)).isEqualTo(143);
    assertThat(lines("archives"))
        .containsExactly("network-upgrades 4131 4181 start --archive --home home/archive", "told");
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
