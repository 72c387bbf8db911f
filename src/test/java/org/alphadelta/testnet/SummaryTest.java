package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SummaryTest {
  private static final Summary.Check HELD =
      new Summary.Check("agreement.alpha", Verdict.VALID, "one hash");
  private static final Summary.Check BROKEN =
      new Summary.Check("votes.tally", Verdict.INVALID, "found 2");
  private static final Summary.Check OPEN = new Summary.Check("join", Verdict.UNKNOWN, "gave up");

  @Test
  void passesOnlyWithChecksThatAllHold() {
    assertThat(summary(HELD).passed()).isTrue();
    assertThat(summary(HELD, BROKEN).passed()).isFalse();
    assertThat(summary().passed()).isFalse();
  }

  @Test
  void anUnknownCheckNeitherFailsNorPassesAndHidesNoFailure() {
    assertThat(summary(HELD).exitCode()).isZero();
    assertThat(summary(HELD, OPEN).exitCode()).isEqualTo(4);
    assertThat(summary(HELD, OPEN).passed()).isFalse();
    assertThat(summary(HELD, OPEN).lines()).noneMatch(line -> line.contains("FAILED"));
    assertThat(Json.toTree(summary(OPEN)).path("verdict").asString()).isEqualTo("unknown");
    assertThat(summary(OPEN, BROKEN, OPEN).exitCode()).isEqualTo(3);
  }

  @Test
  void theDocumentHasTheVerdictAndEveryNode() {
    JsonNode json = Json.toTree(summary(HELD));

    assertThat(json.path("passed").asBoolean()).isTrue();
    assertThat(json.at("/checks/0/ok").asBoolean()).isTrue();
    assertThat(json.at("/checks/0/verdict").asString()).isEqualTo("valid");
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
