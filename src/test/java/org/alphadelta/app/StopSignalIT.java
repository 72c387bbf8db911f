package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends SIGHUP and then SIGTERM to real processes. The exit code tells which has stopped them. */
class StopSignalIT {
  private static final List<String> INFO = List.of("-DADN_LOG=INFO");

  @TempDir private Path directory;

  @Test
  void aNodeOutlivesAHangupAndNamesTheSignalThatStopsIt() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Adn.RunningNode node = sole.start(INFO);
      Path claim = sole.home().resolve("signing/claim");
      byte[] whileRunning = Files.readAllBytes(claim);
      sendSignal("HUP", node.pid());
      assertThat(Adn.run("status", "--home", sole.home().toString()).exitCode())
          .isIn(ExitCode.DONE, ExitCode.CANNOT_TELL);

      sendSignal("TERM", node.pid());

      assertThat(node.awaitEnd()).isEqualTo(143);
      assertThat(Files.readAllBytes(claim)).as("outdates copies").isNotEqualTo(whileRunning);
      assertThat(node.log())
          .containsPattern("node.stopping.*SIGTERM")
          .containsPattern("node.stopped.*SIGTERM");
      assertThat(Adn.process("journal", "show", "--home", sole.home().toString()).out())
          .contains("told to stop by SIGTERM");
    }
  }

  @Test
  void aSignerOutlivesAHangupAndNamesTheSignalThatStopsIt() throws Exception {
    var setup =
        new SignerSetup(
            directory.resolve("signer"),
            words -> SoleValidator.command(words.toArray(String[]::new)));
    setup.run("init", "--network", "devnet");
    String nobody = setup.run("status").path("link_key").asString() + "@127.0.0.1:1";
    Path log = directory.resolve("signer.log");
    Process signer =
        Launch.start(
            Launch.ofBuiltJar()
                .withOptions(INFO)
                .adn(setup.command("serve", "--node", nobody), false),
            Map.of(),
            log);
    try {
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(() -> Files.readString(log).contains("127.0.0.1:1"));
      Path claim = setup.directory().resolve("signing/claim");
      byte[] whileRunning = Files.readAllBytes(claim);

      sendSignal("HUP", signer.pid());
      sendSignal("TERM", signer.pid());

      assertThat(signer.waitFor()).isEqualTo(143);
      assertThat(Files.readAllBytes(claim)).as("outdates copies").isNotEqualTo(whileRunning);
      assertThat(log).content().containsPattern("signer.stopping.*SIGTERM");
    } finally {
      signer.destroyForcibly();
    }
  }

  private static void sendSignal(String name, long pid) throws IOException {
    SystemCommand.run(List.of("sh", "-c", "kill -" + name + " " + pid));
  }
}
