package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands themselves: mistakes, and all that is made before a node is started. */
class TestnetCommandTest {
  @TempDir Path directory;

  private final ScriptTerminal terminal = new ScriptTerminal(BuildInfo.Kind.NETWORK_UPGRADES);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --until lunch                  | lunch
          --from mainnet                 | no successor
          --to devnet                    | --to: found devnet, expected testnet or a network that follows it
          --stay 5                       | --stay: found 5 of 7, expected 0 to 4
          --stay=-1                      | --stay must not be negative
          --stay 4 --one-short           | --stay: found 4 of 7, expected 0 to 3
          --validators 4 --stay 2        | --stay: found 2 of 4, expected 0 to 1
          --late --one-short             | --late needs
          --late --to mainnet --stay 1   | at least 4 validators and --stay 0
          --late --validators 6          | --late needs
          --validators 3                 | --validators: found 3, expected 4 to 16
          --validators 17                | --validators: found 17, expected 4 to 16
          --validators 11 --notice 15blocks    | --notice: found 15, expected a number from 16
          --notice 9blocks                     | --notice: found 9, expected a number from 10 to 10000
          --freeze 0                     | --freeze: found 0, expected a number from 1
          --voting-period 1s             | --voting-period: found 1, expected a number from 10
          --block-interval-ms 1          | --block-interval-ms: found 1, expected a number from 50
          --horizon 40blocks                   | --horizon: found 40, expected at least 162
          --delta-min-alpha-blocks=-1    | is not a number of blocks
          --max-resident-mb 10           | --max-resident-mb: found 10, expected at least 64
          --max-seconds=-5               | --max-seconds must not be negative
          --seed x                       | seed
          --dir file                     | --dir: found a file at
          """)
  void rejectsInvalidOptionsBeforeCreatingAnything(String options, String says) throws Exception {
    Path base = directory.resolve("runs");
    Path file = Files.createFile(directory.resolve("file"));
    List<Object> arguments = new ArrayList<>(List.of("testnet", "run"));
    Stream.of(options.split(" "))
        .map(o -> o.equals("file") ? file.toString() : o)
        .forEach(arguments::add);
    if (!options.startsWith("--dir")) {
      arguments.addAll(List.of("--dir", base));
    }

    ScriptTerminal.Outcome outcome = terminal.type(arguments.toArray());

    assertThat(outcome.exitCode()).describedAs(outcome.toString()).isEqualTo(2);
    assertThat(outcome.err()).startsWith("adn: ").contains(says);
    assertThat(outcome.out()).isEmpty();
    assertThat(base).doesNotExist();
  }

  @Test
  void reportsAllInvalidOptionsTogether() {
    ScriptTerminal.Outcome outcome =
        terminal.type(
            "testnet",
            "run",
            "--freeze",
            "0",
            "--voting-period",
            "1block",
            "--dir",
            directory.resolve("runs"));

    assertThat(outcome.err().lines()).hasSize(2);
  }

  @Test
  void aBuildThatDoesNotRunTheNetworkRefuses() {
    ScriptTerminal.Outcome outcome =
        new ScriptTerminal(BuildInfo.Kind.MAINNET)
            .type("testnet", "run", "--dir", directory.resolve("runs"));

    assertThat(outcome.exitCode()).isEqualTo(11);
    assertThat(outcome.err()).contains("mainnet build");
    assertThat(directory.resolve("runs")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"--validators, 0", "--validators, 17", "--port, 65536", "--from, nowhere"})
  void upRefusesAMistakeBeforeItWrites(String option, String value) {
    assertThat(terminal.type("testnet", "up", option, value, "--dir", directory).exitCode())
        .isEqualTo(2);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aDirectoryThatUpHasNotCreatedIsNeverEmptied() throws Exception {
    MissionDirectory local = MissionDirectory.local(directory);
    Path letter = Files.writeString(Files.createDirectory(local.root()).resolve("letter"), "dear");

    assertThatThrownBy(() -> LocalDirectory.claim(local)).isInstanceOf(OperatorError.class);
    assertThat(terminal.type("testnet", "clean", "--yes", "--dir", directory).exitCode()).isZero();
    assertThat(letter).exists();
  }

  @Test
  void aResetOnATakenPortDeletesNothing() throws Exception {
    MissionDirectory local = MissionDirectory.local(directory);
    LocalDirectory.claim(local).close();
    Path home = Files.createDirectory(local.home("v1"));
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var outcome =
          terminal.type(
              "testnet", "up", "--reset", "--port", taken.getLocalPort(), "--dir", directory);

      assertThat(outcome.exitCode()).isEqualTo(13);
      assertThat(home).exists();
    }
  }

  @Test
  void aNetworkIsNotCreatedInsideAnother() throws Exception {
    MissionDirectory outer = MissionDirectory.local(directory);
    LocalDirectory.claim(outer).close();
    MissionDirectory inner = MissionDirectory.local(outer.root());

    assertThatThrownBy(() -> LocalDirectory.claim(inner)).isInstanceOf(OperatorError.class);
    assertThat(inner.root()).doesNotExist();
  }

  @Test
  void aResetSparesARunningNodeAndFollowsNoLink() throws Exception {
    Path letter = Files.writeString(directory.resolve("letter"), "dear");
    try (LocalDirectory local = LocalDirectory.claim(MissionDirectory.local(directory))) {
      Path home = Files.createDirectory(local.run().home("v1"));
      Files.createSymbolicLink(home.resolve("link"), directory);
      assertThat(terminal.type("testnet", "up", "--dir", directory).exitCode()).isEqualTo(2);
      try (HomeLock node = HomeLock.require(new HomeLayout(home))) {
        assertThatThrownBy(local::empty).isInstanceOf(OperatorError.class);
      }

      local.empty();

      assertThat(home).doesNotExist();
      assertThat(letter).exists();
    }
  }

  @Test
  void stopWithoutARunIsAMistakeAndWithAnEndedOneIsDone() throws Exception {
    assertThat(terminal.type("testnet", "stop", "--dir", directory.resolve("none")).exitCode())
        .isEqualTo(2);
    MissionDirectory.create(directory, java.time.LocalDateTime.of(2026, 1, 2, 3, 4, 5));

    ScriptTerminal.Outcome outcome = terminal.type("testnet", "stop", "--dir", directory);

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.out()).contains("No node");
  }

  @Test
  void stopLeavesTheOriginalOfACopyAloneAndFollowsARenamedFolder() throws Exception {
    var now = java.time.LocalDateTime.of(2026, 1, 2, 3, 4, 5);
    MissionDirectory original = MissionDirectory.create(directory.resolve("original"), now);
    Path copy = directory.resolve("copy");
    Process node = new ProcessBuilder("cat").start();
    try {
      StartedProcess.write(original.processes(), List.of(StartedProcess.of("v1", node.toHandle())));
      Files.copy(original.processes(), MissionDirectory.create(copy, now).processes());

      assertThat(terminal.type("testnet", "stop", "--dir", copy).exitCode()).isZero();
      assertThat(terminal.type("testnet", "clean", "--yes", "--dir", copy).exitCode()).isZero();
      assertThat(node.toHandle().isAlive()).isTrue();

      Path renamed = Files.move(directory.resolve("original"), directory.resolve("renamed"));
      assertThat(terminal.type("testnet", "stop", "--dir", renamed).exitCode()).isZero();
      assertThat(node.toHandle().isAlive()).isFalse();
    } finally {
      node.destroyForcibly();
    }
  }

  @Test
  void aSecondRunIsRefusedWhileTheFirstOneRuns() throws Exception {
    MissionDirectory run =
        MissionDirectory.create(directory, java.time.LocalDateTime.of(2026, 1, 2, 3, 4, 5));
    StartedProcess.write(
        run.processes(), List.of(StartedProcess.of("v1", ProcessHandle.current())));

    ScriptTerminal.Outcome outcome = terminal.type("testnet", "run", "--dir", directory);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("(v1)", "adn testnet stop");
    assertThat(terminal.type("testnet", "clean", "--yes", "--dir", directory).exitCode())
        .isEqualTo(2);
    assertThat(run.root()).exists();
  }

  @Test
  void cleanDeletesRunsAndNothingElseAndAsks() throws Exception {
    MissionDirectory run =
        MissionDirectory.create(directory, java.time.LocalDateTime.of(2026, 1, 2, 3, 4, 5));
    Path letter = Files.writeString(directory.resolve("letter"), "dear");

    assertThat(terminal.type("testnet", "clean", "--dir", directory).exitCode()).isEqualTo(6);
    assertThat(run.root()).exists();
    assertThat(terminal.type("testnet", "clean", "--yes", "--dir", directory).exitCode()).isZero();
    assertThat(run.root()).doesNotExist();
    assertThat(directory.resolve("latest")).doesNotExist();
    assertThat(letter).exists();
  }

  @Test
  void joinWithoutARunIsAMistake() throws Exception {
    ScriptTerminal.Outcome outcome = terminal.type("testnet", "join", "--dir", directory);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("no run");
  }
}
