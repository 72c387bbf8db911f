package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;

/** A user's operation fails, and the user looks for the cause. */
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
@Tag("full")
class ExplainedFailureIT {
  /** Its parameter has the name of one that means new validators in an upgrade. */
  private static final String OPERATION =
      """
      import java.util.List;
      import org.alphadelta.chaos.operations.*;
      import org.alphadelta.chaos.scenario.*;
      public final class Doubt implements Operation {
        public List<Parameter> parameters() {
          return List.of(Parameter.required("newcomers", Parameter.Type.NODES, ""));
        }
        public void perform(Operator operator, Arguments arguments) throws Exception {
          String node = arguments.list("newcomers").getFirst();
          operator.await(node, "a stall", () -> operator.node(node).status().toString().contains("chain-stalled"));
          operator.type(node, "status --no-such-option");
          Thread.sleep(2_000);
          operator.check(node, "never.stalls", false, "it has stalled");
        }
      }
      """;

  private final ChaosTerminal terminal = new ChaosTerminal();

  @Test
  void theReportNamesCommandAndConditionsAndAReplayStopsThere(@TempDir Path directory)
      throws IOException {
    Path classes = Files.createDirectory(directory.resolve("classes"));
    Path source = Files.writeString(classes.resolve("Doubt.java"), OPERATION);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
    Path file =
        Files.writeString(
            directory.resolve("operations.conf"),
            """
        network { governors = 2, remote-signers = [v1] }
        load.transfers-per-second = 0
        operations = [{ does = doubt, newcomers = [v1] }]
        faults = [{ does = pause, node = v2, during = 1 }]
        """);
    Path run = directory.resolve("run");

    JsonNode diagnosis =
        terminal
            .json(ExitCode.NO, "run", file, "--with", classes, "--no-shrink", "--out", run)
            .path("diagnosis");

    assertThat(diagnosis.path("operation").asInt()).isOne();
    assertThat(diagnosis.at("/command/output").toString()).contains("--no-such-option");
    assertThat(diagnosis.at("/nodes/0").findValuesAsString("code")).contains("chain-stalled");
    assertThat(terminal.type("show", run, "--details").out())
        .containsSubsequence("doubt", "--no-such-option", "chain-stalled", "Operations");
    assertThat(run.resolve("report.html"))
        .content()
        .containsSubsequence(
            "doubt", "--no-such-option", "chain-stalled", "<svg", "v1-signer", "condition.started");

    for (String wrong : List.of("soon", "12", "-1s", "1h")) {
      terminal.type("replay", run, "--with", classes, "--until=" + wrong).exitsWith(ExitCode.USAGE);
    }
    Path stopped = directory.resolve("stopped");
    String moment = Durations.formatExact(diagnosis.path("millis").asLong() - 1_000);
    JsonNode replay =
        terminal.json(
            ExitCode.DONE, "replay", run, "--with", classes, "--until", moment, "--out", stopped);

    assertThat(replay.path("identical").asBoolean()).isTrue();
    assertThat(stopped.resolve("stacks").toFile().list())
        .containsExactlyInAnyOrder("runner.txt", "v1.txt", "v1-signer.txt", "v2.txt");
    assertThat(stopped.resolve("stacks/runner.txt")).content().contains("Doubt.perform");
    assertThat(stopped.resolve("statuses/v1.json")).content().contains("chain-stalled");
    assertThat(stopped.resolve("logs/v1.log")).content().doesNotContain("node.stopped");
    assertThat(stopped.resolve("homes/v1")).isNotEmptyDirectory();
  }
}
