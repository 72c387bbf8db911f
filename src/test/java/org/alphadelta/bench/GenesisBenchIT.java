package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Uses so many accounts that the joiner must download them separately from the genesis. */
@NotInMainnetBuild
@Isolated
@Tag("full")
class GenesisBenchIT {
  @Test
  void measuresAJoinerThatFetchesAccounts() throws IOException {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .execute("genesis", "--accounts", "20000", "--validators", "1", "-o", "json");
    assertThat(exitCode).isZero();
    JsonNode one = new JsonMapper().readTree(out.toString()).path("genesis").path(0);
    for (String figure : List.of("first_start_s", "join_s", "join_cpu_s", "restart_s")) {
      assertThat(one.path(figure).asDouble()).as(figure).isPositive();
    }
    assertThat(one.path("fetched_mb").asDouble()).isGreaterThan(1);
  }
}
