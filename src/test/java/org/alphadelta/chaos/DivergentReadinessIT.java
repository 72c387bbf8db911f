package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * One of four real validators runs a patched build that reports readiness for a different genesis
 * than it voted for. It must not be counted, and every other validator must report it long before
 * the activation height.
 */
@Tag("full")
class DivergentReadinessIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  @TempDir private Path directory;

  @Test
  void whoComputesAnotherGenesisIsNotCountedAndIsNamedByTheOthersBeforeTheHeight()
      throws Exception {
    Path patched =
        PatchedBuild.compile(
            directory,
            "node/voting/GovernorDuties.java",
            "ready.alpha(), ready.delta()",
            "ready.delta(), ready.alpha()");
    try (LiveNetwork network =
        LiveNetwork.found(directory.resolve("homes"), 4, ChainTiming.ON_DEMAND)) {
      LiveMember odd = network.members().getLast();
      List<LiveMember> others = network.members().subList(0, 3);
      others.forEach(network::start);
      network.start(odd, patched);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
      upgrade.approve(network.members());

      for (LiveMember other : others) {
        JsonNode tally = tallyOfAll(other, upgrade.id());
        assertThat(texts(tally.path("divergent"))).containsExactly(odd.address());
        assertThat(texts(tally.path("committed")))
            .containsExactlyInAnyOrderElementsOf(others.stream().map(LiveMember::address).toList());
        assertThat(tally.path("can_still_pass").asBoolean()).isTrue();
        assertThat(other.status().orElseThrow().conditions().toString())
            .contains(odd.address() + " computed a different genesis");
        assertThat(metrics(other))
            .contains("adn_readiness_divergent{validator=\"" + odd.address() + "\"} 1.0");
        await("four attestations in the journal", () -> attestations(other) == 4);
        List<String> explain =
            List.of(
                "journal", "explain", "proposal", upgrade.id(), "--home", other.home().toString());
        assertThat(OperatorCommands.run(explain))
            .containsOnlyOnce("computed a genesis that differs");
      }
    }
  }

  /** Waits until all four validators have attested their readiness, and returns the tally. */
  private static JsonNode tallyOfAll(LiveMember member, String proposal) {
    String path = "/v1/proposals/" + proposal + "/tally";
    await(
        "four attestations at " + member.name(),
        () ->
            member
                .ask(path)
                .filter(t -> t.path("divergent").size() + t.path("committed").size() == 4)
                .isPresent());
    return member.ask(path).orElseThrow();
  }

  private static long attestations(LiveMember member) {
    return member
        .ask("/v1/journal/streams/governor/events?from=1&limit=500")
        .map(page -> page.path("events").findValuesAsString("manifest"))
        .map(all -> all.stream().filter(m -> m.contains("readiness-recorded")).count())
        .orElse(0L);
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }

  private static String metrics(LiveMember member) throws IOException, InterruptedException {
    URI port = URI.create("http://127.0.0.1:" + member.restPort() + "/metrics");
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(HttpRequest.newBuilder(port).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
