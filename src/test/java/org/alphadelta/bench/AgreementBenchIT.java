package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the benchmark briefly, and checks that the report has every figure. */
@NotInMainnetBuild
@Isolated
@Tag("full")
@Tag("long")
class AgreementBenchIT {
  @Test
  void measuresAValidatorBesideItsFloor() throws IOException {

    assertMeasured(
        run("agreement -o json --validators 1 --window 5 --accounts 10 --warm-up 0 --seconds 3"));
  }

  @Test
  void aLaterPhaseWaitsForItsSlowSyncs() throws IOException {
    JsonNode figures =
        run(
            "agreement -o json --validators 1 --floor-seconds 0 --warm-up 0 --seconds 1"
                + " --then window=1,sync-delay-ms=100,warm-up=0,seconds=3");
    assertThat(figures.at("/then/1/p50_ms").asDouble()).isGreaterThan(100);
  }

  @Test
  void measuresAnIdleValidatorAndItsStatus() throws IOException {
    JsonNode figures = run("idle -o json --warm-up 0 --seconds 2");
    assertThat(figures.path("wake_ups_per_second").asDouble()).isPositive();
    assertThat(figures.path("status_cpu_seconds").asDouble()).isPositive();
  }

  @Test
  void aMemberCommitsTheTransfersOfThePlayedCommittee() throws IOException {
    JsonNode figures = run("member -o json --committee 5 --rate 100 --warm-up 2 --seconds 10");
    assertThat(figures.path("tx_per_second").asDouble()).isPositive();
    assertThat(figures.at("/traffic/gossip_bytes_per_tx").asDouble()).isPositive();
    assertThat(figures.at("/traffic/proposal_bytes_per_tx").asDouble()).isPositive();
  }

  private static JsonNode run(String command) throws IOException {
    StringWriter out = new StringWriter();
    int exitCode =
        BenchMain.commandLine().setOut(new PrintWriter(out, true)).execute(command.split(" "));
    assertThat(exitCode).isZero();
    return new JsonMapper().readTree(out.toString());
  }

  private static void assertMeasured(JsonNode figures) {
    for (String figure :
        List.of("tx_per_second", "blocks_per_second", "p50_ms", "p99_ms", "cpu_us_per_tx")) {
      assertThat(figures.path(figure).asDouble()).as(figure).isPositive();
    }
    assertThat(figures.path("resident_mb")).hasSize(1);
    assertThat(figures.path("anonymous_mb_each_30_s").path(0).asLong())
        .isPositive()
        .isLessThan(figures.path("resident_mb_each_30_s").path(0).asLong());
    assertThat(figures.has("others_busy")).isTrue();
    assertThat(figures.path("syncs_per_block").asDouble()).isBetween(1.0, 10.0);
    assertThat(figures.path("checks_per_tx").asDouble())
        .as(
            "each signature is verified once, apart from transfers in flight at the start "
                + "and end")
        .isBetween(0.5, 1.5);
    assertThat(figures.path("floor").path("syncs_per_block").asDouble()).isBetween(2.9, 3.1);
    assertThat(figures.path("floor").path("tx_per_second").asDouble()).isPositive();
  }
}
