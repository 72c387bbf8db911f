package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;

class SummaryTest {
  private static final Summary.Check HELD = new Summary.Check("agreement.alpha", true, "one hash");
  private static final Summary.Check BROKEN = new Summary.Check("votes.tally", false, "found 2");

  @Test
  void passesOnlyWithChecksThatAllHold() {
    assertThat(summary(HELD).passed()).isTrue();
    assertThat(summary(HELD, BROKEN).passed()).isFalse();
    assertThat(summary().passed()).isFalse();
  }

  @Test
  void theDocumentHasTheVerdictAndEveryNode() {
    JsonNode json = Json.toTree(summary(HELD));

    assertThat(json.path("passed").asBoolean()).isTrue();
    assertThat(json.at("/nodes/0/chains").isNull()).isTrue();
    assertThat(json.at("/nodes/1/chains/alpha").asLong()).isEqualTo(12);
  }

  @Test
  void theTextHasEveryNodeAndEveryFailure() {
    Summary summary = summary(HELD, BROKEN);

    assertThat(String.join("\n", summary.lines()))
        .containsSubsequence("v1", "v2", "testnet g1", "votes.tally", "1 of 2 checks");
    assertThat(summary.consoleUrl()).hasValue("http://127.0.0.1:20003/");
  }

  private static Summary summary(Summary.Check... checks) {
    LiveMember silent = LiveMember.of("v1", Path.of("v1"), 20_000, 20_001, "");
    LiveMember upgraded = LiveMember.of("v2", Path.of("v2"), 20_002, 20_003, "");
    return new Summary(
        83.26,
        7,
        List.of(checks),
        List.of(
            Summary.Node.of(silent, "no", Optional.empty()),
            Summary.Node.of(upgraded, "yes", Optional.of(Fixture.status(1, 12, 7)))));
  }
}
