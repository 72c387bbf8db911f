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
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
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
          --from mainnet                 | no successor
          --to devnet                    | --to: found devnet, expected testnet or a network that follows it
          --stay=-1                      | --stay must not be negative
          --validators 4 --stay 2        | --stay: at least 3 of the 4 validators
          --validators 3                 | --validators: found 3, expected 4 to 16
          --validators 17                | --validators: found 17, expected 4 to 16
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
            "--validators",
            "3",
            "--to",
            "devnet",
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

    assertThatThrownBy(() -> LocalDirectory.createAndLock(local)).isInstanceOf(OperatorError.class);
    assertThat(letter).exists();
  }

  @Test
  void aResetOnATakenPortDeletesNothing() throws Exception {
    MissionDirectory local = MissionDirectory.local(directory);
    LocalDirectory.createAndLock(local).close();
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
    LocalDirectory.createAndLock(outer).close();
    MissionDirectory inner = MissionDirectory.local(outer.root());

    assertThatThrownBy(() -> LocalDirectory.createAndLock(inner)).isInstanceOf(OperatorError.class);
    assertThat(inner.root()).doesNotExist();
  }

  @Test
  void aResetSparesARunningNodeAndFollowsNoLink() throws Exception {
    Path letter = Files.writeString(directory.resolve("letter"), "dear");
    try (LocalDirectory local = LocalDirectory.createAndLock(MissionDirectory.local(directory))) {
      Path home = Files.createDirectory(local.run().home("v1"));
      Files.createSymbolicLink(home.resolve("link"), directory);
      assertThat(terminal.type("testnet", "up", "--dir", directory).exitCode()).isEqualTo(2);
      try (HomeLock node = HomeLock.acquire(new HomeLayout(home))) {
        assertThatThrownBy(local::deleteNetwork).isInstanceOf(OperatorError.class);
      }

      local.deleteNetwork();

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
      StartedProcess.write(
          original.processesFile(), List.of(StartedProcess.of("v1", node.toHandle())));
      Files.copy(original.processesFile(), MissionDirectory.create(copy, now).processesFile());

      assertThat(terminal.type("testnet", "stop", "--dir", copy).exitCode()).isZero();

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
        run.processesFile(), List.of(StartedProcess.of("v1", ProcessHandle.current())));

    ScriptTerminal.Outcome outcome = terminal.type("testnet", "run", "--dir", directory);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("(v1)", "adn testnet stop");
  }
}
