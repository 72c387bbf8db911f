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

@NotInMainnetBuild
@Isolated
@Tag("full")
class CatchUpBenchIT {
  @Test
  void measuresAValidatorThatFetchesTheWrittenChain() throws IOException {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .execute("catch-up", "--blocks", "500", "--transfers", "5", "-o", "json");
    assertThat(exitCode).isZero();
    JsonNode one = new JsonMapper().readTree(out.toString()).path("catch_up").path(0);
    for (String figure :
        List.of("blocks", "transfers_per_block", "blocks_per_second", "tx_per_second")) {
      assertThat(one.path(figure).asDouble()).as(figure).isPositive();
    }
  }
}
