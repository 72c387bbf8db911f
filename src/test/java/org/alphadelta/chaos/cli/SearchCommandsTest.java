package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class SearchCommandsTest {
  private static final String QUIET =
      "network.delta-starts-at = never, load.transfers-per-second = 0, end.height = 5\n";

  private final ChaosTerminal terminal = new ChaosTerminal();

  @Test
  @Tag("campaign")
  void twoEquivocatorsAmongNoiseShrinkToAFileThatStillForks(@TempDir Path directory)
      throws IOException {
    Path noisy =
        Files.writeString(
            directory.resolve("noisy.conf"),
            QUIET
                + """
            byzantine.v3 = [
              { does = equivocate-proposals, sides = [[v1], [v2]] }
              { does = equivocate-votes, sides = [[v1], [v2]] }
            ]
            byzantine.v4 = [
              { does = equivocate-proposals, sides = [[v1], [v2]] }
              { does = equivocate-votes, sides = [[v1], [v2]] }
            ]
            faults = [
              { does = duplicate, chance = 0.2 }
              { does = reorder, within = 10ms }
              { does = clock-jump, node = v1, by = 1s }
            ]
            """);

    JsonNode shrunk =
        terminal.json(
            ExitCode.DONE, "shrink", noisy, "--on", "engine", "--out", directory.resolve("a"));

    assertThat(shrunk.path("rules").findValuesAsString("does"))
        .hasSizeBetween(2, 3)
        .allMatch(does -> does.startsWith("equivocate-"));
    JsonNode again =
        terminal.json(
            ExitCode.NO,
            "run",
            shrunk.path("smallest").asString(),
            "--no-shrink",
            "--on",
            "engine",
            "--out",
            directory.resolve("b"));
    assertThat(again.path("summary")).isEqualTo(shrunk.path("summary"));
    assertThat(again.path("culprits")).extracting(JsonNode::asString).containsExactly("v3", "v4");
  }

  @Test
  @Tag("slow")
  void exploreReportsAFailureWithTheSameKeysAsNone(@TempDir Path directory) throws IOException {
    Path failing =
        Files.writeString(directory.resolve("a.conf"), QUIET + "expect.evidence-against = [v4]");

    JsonNode found =
        terminal.json(
            ExitCode.NO,
            "explore",
            failing,
            "--on",
            "engine",
            "--runs",
            "1",
            "--shrink-runs",
            "0",
            "--out",
            directory.resolve("a"));
    JsonNode none =
        terminal.json(
            ExitCode.DONE,
            "explore",
            Files.writeString(directory.resolve("b.conf"), QUIET),
            "--on",
            "engine",
            "--runs",
            "1",
            "--out",
            directory.resolve("b"));

    assertThat(found.at("/explored/seed"))
        .as("each search draws a seed")
        .isNotEqualTo(none.at("/explored/seed"));
    assertThat(Path.of(found.path("report").asString())).exists();
    assertThat(found.at("/explored/valid_in_a_row").asInt(-1)).isZero();
    assertThat(none.at("/explored/valid_in_a_row").asInt()).isOne();
    assertThat(none.properties())
        .extracting(Map.Entry::getKey)
        .containsExactlyInAnyOrderElementsOf(found.propertyNames());
    terminal.type("explore", "--for", "10").exitsWith(ExitCode.USAGE);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--on both",
        "--storms",
        "--on engine --storms twins",
        "--runs 0",
        "--runs 2 --for 1m",
        "--shrink-runs 5m",
        "--shrink-runs -1"
      })
  void exploreRefusesOptionsThatDoNotFit(String options) {
    terminal.type((Object[]) ("explore " + options).split(" ", -1)).exitsWith(ExitCode.USAGE);
  }
}
