package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.harness.LiveMember;
import org.junit.jupiter.api.Test;

/** Tests the JSON and the table that summarise a run. */
class SummaryTest {
  private static final Check HELD = new Check("agreement.alpha", true, "one hash");
  private static final Check BROKEN = new Check("votes.tally", false, "found 2, expected 3");

  @Test
  void theDocumentHasTheNamesThatScriptsReadWithHeightsAsStrings() {
    JsonNode json = summary(Optional.empty(), HELD).json();

    assertThat(names(json)).containsExactly("result", "seconds", "seed", "checks", "nodes");
    assertThat(json.path("result").asText()).isEqualTo("complete");
    assertThat(json.path("seconds").isNumber()).isTrue();
    assertThat(json.path("seed").isTextual()).isTrue();
    assertThat(names(json.path("checks").path(0))).containsExactly("name", "ok", "detail");
    JsonNode node = json.path("nodes").path(0);
    assertThat(names(node))
        .containsExactly(
            "name", "vote", "network", "generation", "alpha", "delta", "journal", "rest", "home");
    assertThat(names(node.path("alpha"))).containsExactly("height", "genesis_hash");
    assertThat(node.path("alpha").path("height").isTextual()).isTrue();
    assertThat(node.path("generation").isInt()).isTrue();
    assertThat(node.path("rest").asText()).isEqualTo("http://127.0.0.1:20001");
  }

  @Test
  void completeNeedsEveryCheckAndEveryStep() {
    assertThat(summary(Optional.empty(), HELD).result()).isEqualTo(Summary.Result.COMPLETE);
    assertThat(summary(Optional.of(ScenarioStep.VOTES), HELD).result())
        .isEqualTo(Summary.Result.PARTIAL);
    assertThat(summary(Optional.empty(), HELD, BROKEN).result()).isEqualTo(Summary.Result.FAILED);
    assertThat(summary(Optional.of(ScenarioStep.VOTES), HELD, BROKEN).result())
        .isEqualTo(Summary.Result.FAILED);
    assertThat(summary(Optional.empty()).result()).isEqualTo(Summary.Result.FAILED);
  }

  @Test
  void theLastLineSaysWhatBecameOfTheMission() {
    assertThat(lastLine(summary(Optional.empty(), HELD))).startsWith("MISSION COMPLETE");
    assertThat(lastLine(summary(Optional.of(ScenarioStep.SPLIT), HELD)))
        .doesNotContain("MISSION COMPLETE")
        .contains("'split'");
    assertThat(summary(Optional.empty(), HELD, BROKEN).text())
        .contains("FAILED votes.tally: found 2, expected 3", "MISSION FAILED: 1 of 2 checks");
  }

  @Test
  void theTableHasARowPerNodeAlsoForOneThatDidNotAnswer() {
    LiveMember silent = LiveMember.of("v6", Path.of("homes/v6"), 20_002, 20_003, "");
    Summary summary =
        new Summary(
            Optional.empty(),
            1,
            2,
            List.of(HELD),
            List.of(v1(), SummaryRow.of(silent, "none", Optional.empty(), "-")));

    List<String> lines = summary.text().lines().toList();

    assertThat(lines.get(0))
        .contains("node", "vote", "network", "alpha", "delta", "genesis", "journal", "REST");
    assertThat(lines.get(1))
        .contains("v1", "yes", "testnet g1", "12", "7", "verified", "http://127.0.0.1:20001");
    assertThat(lines.get(2)).contains("v6", "none", "http://127.0.0.1:20003");
    assertThat(summary.console()).hasValue("http://127.0.0.1:20001/");
  }

  private static SummaryRow v1() {
    return SummaryRow.of(
        LiveMember.of("v1", Path.of("homes/v1"), 20_000, 20_001, ""),
        "yes",
        Optional.of(Fixture.status(1, 12, 7)),
        "verified");
  }

  private static Summary summary(Optional<ScenarioStep> until, Check... checks) {

    return new Summary(until, 83.26, 7, List.of(checks), List.of(v1()));
  }

  private static String lastLine(Summary summary) {
    List<String> lines = summary.text().lines().toList();
    return lines.get(lines.size() - 1);
  }

  private static List<String> names(JsonNode json) {
    List<String> names = new ArrayList<>();
    json.fieldNames().forEachRemaining(names::add);
    return names;
  }
}
