package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Evaluates the queries of the shipped panels with promtool, on the metrics of an incident. */
class DashboardsIT {
  private final List<Map<String, String>> series = new ArrayList<>();

  @TempDir private Path directory;

  @BeforeAll
  static void needsPromtool() {
    assumeTrue(Files.isExecutable(Prometheus.TOOL), "Prometheus is not installed");
  }

  /** The node also has a stalled chain from before an upgrade, which must not count. */
  @ParameterizedTest
  @CsvSource({"0, 1, 0, 1, green", "1, 0, 0, 0, orange", "3, 0, 1, -1, red"})
  void showsHeightAndMarginOfFourValidators(
      int missing, int margin, int stalled, int shown, String colour) throws IOException {
    addSeries("generation", 0, "", 1);
    Map.of("height", 900, "committee_size", 7, "missing_validators", 0, "margin", 0, "stalled", 1)
        .forEach((name, value) -> addSeries(name, 0, "chain='alpha',generation='0'", value));
    Map.of(
            "height",
            42,
            "committee_size",
            4,
            "missing_validators",
            missing,
            "margin",
            margin,
            "stalled",
            stalled)
        .forEach((name, value) -> addSeries(name, 0, "chain='alpha',generation='1'", value));

    assertShows(findPanel("overview", "Height"), 42);
    assertShows(findPanel("overview", "Height over time"), 42);
    assertShows(findPanel("overview", "Validators online beyond the quorum"), 1 - missing);
    JsonNode panel = findPanel("overview", "Margin to a lost quorum");
    assertShows(panel, shown);
    assertThat(findColour(panel, shown)).isEqualTo(colour);
  }

  /** All machines of the validator respond, and each has a verdict. */
  @ParameterizedTest
  @CsvSource({"0 0, 0, red", "NaN 0, 0, red", "0 1 NaN, 1, green"})
  void aValidatorIsGreenOnlyIfANodeHasSeenItSign(String verdicts, int shown, String colour)
      throws IOException {
    for (String verdict : verdicts.split(" ", -1)) {
      String name = "adn_validator_signs{job='adn',validator='a',instance='" + series.size() + "'}";
      series.add(Map.of("series", name, "values", verdict));
    }

    for (String dashboard : List.of("overview", "cluster")) {
      JsonNode panel = findPanel(dashboard, "Signs");
      assertShows(panel, shown);
      assertThat(
              panel.at("/fieldConfig/defaults/mappings/0/options/" + shown + "/color").asString())
          .isEqualTo(colour);
    }
  }

  @ParameterizedTest
  @CsvSource({"a3 a3 a3 b2 b2 c, 2, green", "a3 a3 a3 b2, 1, orange"})
  void theClusterWithTheFewestMachinesIsShown(String machines, int shown, String colour)
      throws IOException {
    addMachines(machines);

    JsonNode panel = findPanel("cluster", "Machines running");
    assertShows(panel, shown);
    assertThat(findColour(panel, shown)).isEqualTo(colour);
  }

  /** A machine is its validator's letter, and in a cluster the number of its machines. */
  private void addMachines(String machines) {
    String[] all = machines.split(" ", -1);
    for (int node = 0; node < all.length; node++) {
      addSeries("validator_info", node, "validator='" + all[node].charAt(0) + "'", 1);
      if (all[node].length() > 1) {
        int number = Integer.parseInt(all[node].substring(1));
        addSeries("cluster_machines", node, "", number);
      }
    }
  }

  private void addSeries(String metric, int node, String labels, int value) {
    String name = "adn_" + metric + "{job='adn',instance='" + node + "'," + labels + "}";
    series.add(Map.of("series", name, "values", Integer.toString(value)));
  }

  private static JsonNode findPanel(String dashboard, String title) throws IOException {
    Path file = Path.of("deploy/grafana/dashboards", dashboard + ".json");
    return new JsonMapper()
        .readTree(file.toFile()).findParents("targets").stream()
            .filter(panel -> panel.path("title").asString().equals(title))
            .findFirst()
            .orElseThrow();
  }

  private static String findColour(JsonNode panel, int value) {
    String colour = "";
    for (JsonNode step : panel.at("/fieldConfig/defaults/thresholds/steps")) {
      if (step.path("value").isNull() || step.path("value").asInt() <= value) {
        colour = step.path("color").asString();
      }
    }
    return colour;
  }

  /** Asserts the greatest value of the panel's series. */
  private void assertShows(JsonNode panel, int value) throws IOException {
    String query = "max(" + panel.at("/targets/0/expr").asString().replace("$node", ".*") + ")";
    var expected =
        Map.of("expr", query, "exp_samples", List.of(Map.of("labels", "{}", "value", value)));
    var test =
        Map.of("interval", "5s", "input_series", series, "promql_expr_test", List.of(expected));
    Path file = directory.resolve("panel.yml");
    new JsonMapper().writeValue(file.toFile(), Map.of("tests", List.of(test)));
    SystemCommand.run(List.of(Prometheus.TOOL.toString(), "test", "rules", file.toString()));
  }
}
