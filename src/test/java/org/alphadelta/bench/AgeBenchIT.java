package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

@NotInMainnetBuild
@Isolated
@Tag("full")
@Tag("long")
class AgeBenchIT {
  @Test
  void realNodesAndCommandsAcceptTheWrittenChains() {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .execute(
                "age", "--days", "0.02", "--validators", "4", "--transfers", "1", "-o", "json");

    assertThat(exitCode).isZero();
    JsonNode report = Json.parse(out.toString());
    for (String figure :
        List.of(
            "/first_backup/cpu_seconds_per_gb",
            "/second_backup/written_mb",
            "/restart_cpu_seconds",
            "/catch_up_cpu_micros_per_block",
            "/proof_kb",
            "/join_cpu_seconds")) {
      assertThat(report.at(figure).asDouble()).as(figure).isPositive();
    }
  }
}
