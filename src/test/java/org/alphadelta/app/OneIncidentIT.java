package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One of four validators is frozen, and another is killed meanwhile, which halts the chains. */
@Simulated
@NotInMainnetBuild
class OneIncidentIT {
  private static final int SCREEN_LINES = 24;
  private static final int SCREEN_COLUMNS = 80;

  @TempDir private Path directory;

  @Test
  void aFrozenAndAKilledValidatorAreOneIncidentThatNamesBoth() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.running(1_000))) {
      LiveMember witness = network.members().get(0);
      LiveMember frozen = network.members().get(1);
      LiveMember killed = network.members().get(2);
      network.members().forEach(network::start);
      awaitBlocks(witness, 8);
      assertThat(status(witness).exitCode()).isEqualTo(ExitCode.DONE);

      network.simulated(frozen).pause(true);
      awaitBlocks(witness, 12);
      network.kill(killed);
      await("a long stall", () -> liveness(witness).path("idle_seconds").asInt() >= 49);
      assertThat(liveness(witness).path("not_signing"))
          .extracting(JsonNode::asString)
          .containsExactlyInAnyOrder(frozen.address(), killed.address())
          .containsExactlyElementsOf(liveness(witness).findValuesAsString("validator"));
      assertThat(status(witness).exitCode()).isEqualTo(ExitCode.NO);
      assertThat(status(killed).exitCode()).isEqualTo(ExitCode.UNREACHABLE);

      network.simulated(frozen).pause(false);
      awaitBlocks(witness, 12);
      network.start(killed);
      await("the killed validator's votes", () -> liveness(witness).path("not_signing").isEmpty());
      awaitBlocks(witness, 5);

      assertThat(explainAsOneIncident(network.members(), frozen, killed))
          .containsOnlyOnce("node-paused", "unclean-restart", "chain-stalled", "quorum-unheard");
      assertThat(explainAsOneIncident(List.of(witness), frozen, killed))
          .containsOnlyOnce("chain-stalled");
    }
  }

  /** Returns the labels of the incident's observations. */
  private static List<String> explainAsOneIncident(
      List<LiveMember> read, LiveMember frozen, LiveMember killed) {
    List<String> explain = new ArrayList<>(List.of("journal", "explain"));
    read.forEach(member -> explain.add("--home=" + member.home()));
    String text = OperatorCommands.run(explain);
    JsonNode incidents = OperatorCommands.json(explain).path("incidents");

    assertThat(incidents).as(text).hasSize(1);
    assertThat(incidents.at("/0/sentence").asString()).contains(frozen.address(), killed.address());
    assertThat(incidents.at("/0/unexplained")).as(text).isEmpty();
    assertThat(text.lines().mapToInt(line -> 1 + line.length() / SCREEN_COLUMNS).sum())
        .as(text)
        .isLessThanOrEqualTo(SCREEN_LINES);
    return incidents.findValuesAsString("label");
  }

  private static Adn.Outcome status(LiveMember member) {
    return Adn.run("status", "--home", member.home().toString(), "-o", "json");
  }

  private static JsonNode liveness(LiveMember member) {
    return member.ask("/v1/node/status").orElse(Json.parse("{}")).at("/chains/0/liveness");
  }

  private static void awaitBlocks(LiveMember member, int blocks) {
    long height = member.height(ChainKind.ALPHA) + blocks;
    await("height " + height, () -> member.height(ChainKind.ALPHA) >= height);
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofMinutes(2), condition)).as(what).isTrue();
  }
}
