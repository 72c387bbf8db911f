package org.alphadelta.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.junit.jupiter.api.Test;

class DashboardColoursTest {
  /**
   * With the default mode, thresholds, Grafana's prepareTimelineFields discards the value mappings.
   */
  @Test
  void everyStateTimelineIsColouredByItsMappings() throws IOException {
    List<JsonNode> panels = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("deploy/grafana/dashboards"))) {
      for (Path file : files.toList()) {
        Json.parse(Files.readString(file)).path("panels").forEach(panels::add);
      }
    }

    assertThat(panels)
        .filteredOn(panel -> panel.path("type").asText().equals("state-timeline"))
        .isNotEmpty()
        .allSatisfy(
            panel -> {
              JsonNode field = panel.at("/fieldConfig/defaults");
              assertThat(field.at("/color/mode").asText()).isEqualTo("fixed");
              assertThat(field.path("mappings").findValuesAsText("color"))
                  .anyMatch(colour -> !colour.equals("transparent"));
            });
  }
}
