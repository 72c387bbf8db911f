package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class StateBenchTest {
  @Test
  void printsOneDocumentWithEachNumberOfAccounts() throws IOException {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .execute("state", "--accounts", "10,200", "-o", "json");
    assertThat(exitCode).isZero();
    JsonNode states = new JsonMapper().readTree(out.toString()).path("states");
    assertThat(states).hasSize(2);
    JsonNode second = states.path(1);
    assertThat(second.path("accounts").asInt()).isEqualTo(200);
    assertThat(second.path("block_ms").path("1000").asDouble()).isPositive();
    assertThat(second.path("proof_us").asDouble()).isPositive();
  }
}
