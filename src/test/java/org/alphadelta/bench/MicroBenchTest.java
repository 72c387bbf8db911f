package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MicroBenchTest {
  @Tag("full")
  @Test
  void everyPartHasAMedianBetweenItsMinimumAndMaximum() throws IOException {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine()
            .setOut(new PrintWriter(out, true))
            .execute("micro", "--millis", "5", "--forks", "0", "-o", "json");
    assertThat(exitCode).isZero();
    JsonNode parts = new JsonMapper().readTree(out.toString());
    assertThat(parts.fieldNames())
        .toIterable()
        .containsExactly(
            "driver_step_4",
            "vote_counted_4",
            "driver_step_100",
            "vote_counted_100",
            "signature",
            "pool_check",
            "execution",
            "root",
            "encoding",
            "decoding");
    for (JsonNode part : parts) {
      List<Double> nanos =
          List.of(
              part.path("least").asDouble(),
              part.path("ns").asDouble(),
              part.path("most").asDouble());
      assertThat(nanos).isSorted().first().satisfies(least -> assertThat(least).isPositive());
    }
  }

  @Test
  void theHeightThatIsTimedIsDecided() {
    BenchHeight height = new BenchHeight(4);
    var driver = height.driver();
    for (var input : height.inputs()) {
      driver = driver.step(input).driver();
    }
    assertThat(driver.round().step()).hasToString("DECIDED");
  }
}
