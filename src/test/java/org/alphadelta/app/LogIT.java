package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.Launch;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Reads everything that a real node prints. */
class LogIT {
  private static final String JSON = "adn.log.format = json";
  private static final List<String> INFO = List.of("-DADN_LOG=INFO");

  @TempDir private Path directory;

  @Test
  void theLogTellsOfAVoteOnceAndItsLevelsCanBeChanged() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      configure(sole, JSON);
      Adn.RunningNode first = sole.start(INFO);
      String proposal =
          sole.propose(sole.draft("terms", SoleValidator.FAR)).path("proposal_id").asString();
      assertThat(level(sole, "governance.vote-cast", "off")).isEqualTo(ExitCode.DONE);
      assertThat(level(sole, "governanse", "off")).isEqualTo(ExitCode.NO);
      assertThat(level(sole, "governance", "loud")).isEqualTo(ExitCode.USAGE);
      sole.vote(proposal, "no");
      await()
          .atMost(SoleValidator.PATIENCE)
          .until(() -> first.log().matches("(?s).*vote-recorded.*tally-recorded.*"));
      sole.stop();

      assertThat(codes(first.log()))
          .containsSubsequence("node.starting", "node.listening", "node.stopped")
          .containsSubsequence(
              "governance.proposal-recorded",
              "governance.vote-recorded",
              "governance.tally-recorded")
          .containsOnlyOnce("log.level-changed", "node.stopping")
          .doesNotContain("governance.vote-cast");
      assertThat(first.log()).contains("\"proposal\":\"" + proposal + "\"");

      Adn.RunningNode second = sole.start(INFO);
      await().atMost(SoleValidator.PATIENCE).until(() -> second.log().contains("node.started"));
      sole.stop();

      assertThat(codes(second.log()))
          .contains("node.started")
          .doesNotContain("governance.proposal-recorded", "governance.vote-recorded");
    }
  }

  @Test
  void aRefusedStartIsOneLineInTheConfiguredForm() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      configure(sole, JSON + "\nadn.rest.prot = 1");

      Adn.Outcome outcome = Adn.process("start", "--home", sole.home().toString());

      assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(codes(outcome.out() + outcome.err())).containsExactly("node.failed");
      assertThat(Json.parse(outcome.err()).path("exit_code").asInt()).isEqualTo(ExitCode.USAGE);
    }
  }

  @Test
  void aNodeWhoseOutputNobodyReadsMakesBlocksAndStops() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      // The shell first fills the pipe, which holds 64 KiB on Linux.
      List<String> command =
          new ArrayList<>(List.of("sh", "-c", "head -c 65536 /dev/zero; exec \"$@\"", "sh"));
      command.addAll(Launch.ofBuiltJar().node(sole.home(), false));
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().keySet().removeIf(name -> name.startsWith("ADN_"));
      Process node = builder.start();
      try {
        await().atMost(SoleValidator.PATIENCE).until(() -> alphaHeight(sole) >= 5);
        assertThat(node.toHandle().destroy()).isTrue(); // Process.destroy would close the pipe
        assertThat(node.waitFor(SoleValidator.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
      } finally {
        node.destroyForcibly().waitFor();
      }
    }
  }

  private static long alphaHeight(SoleValidator sole) {
    Adn.Outcome status = Adn.run("status", "--home", sole.home().toString(), "-o", "json");
    return status.out().isEmpty() ? 0 : Json.parse(status.out()).at("/chains/0/height").asLong();
  }

  private static void configure(SoleValidator sole, String lines) throws IOException {
    Files.writeString(
        sole.home().resolve("config/adn.conf"), "\n" + lines + "\n", StandardOpenOption.APPEND);
  }

  private static int level(SoleValidator sole, String logger, String level) {
    return Adn.run("debug", "log-level", logger, level, "--home", sole.home().toString())
        .exitCode();
  }

  /**
   * Returns the codes of a JSON log, after checking that every line has a time, a level and a
   * listed code.
   */
  private static List<String> codes(String log) {
    List<String> codes = new ArrayList<>();
    for (String line : log.lines().toList()) {
      assertThat(line).startsWith("{");
      JsonNode json = Json.parse(line);
      assertThat(OffsetDateTime.parse(json.path("time").asString())).isNotNull();
      assertThat(json.path("level").asString()).isIn("INFO", "WARN", "ERROR");
      assertThat(LogCode.of(json.path("code").asString())).as(line).isPresent();
      codes.add(json.path("code").asString());
    }
    return codes;
  }
}
