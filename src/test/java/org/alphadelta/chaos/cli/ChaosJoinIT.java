package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code adn chaos join} among three ordinary validators. */
@Tag("full")
class ChaosJoinIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @Test
  void leavesEvidenceWithTheOthersAndAHomeThatValidatesAgain(@TempDir Path directory)
      throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, 1_000);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      List<LiveMember> others = network.members().subList(0, 3);
      LiveMember own = network.members().getLast();
      // Two are no quorum, so the scenario's heights cannot pass while the Byzantine node is still
      // starting.
      others.subList(0, 2).forEach(network::start);

      Future<Joining> run =
          thread.submit(
              () ->
                  Joining.join(
                      own.home(),
                      """
              byzantine.me = [
                { does = equivocate-votes, sides = [[v1], [v2, v3]], heights = "2-" }
                { does = skip-storm, heights = "3-" }
              ]
              calm = never
              end { height = 12, at-most = 3m }
              """,
                      "--yes",
                      "-o",
                      "json"));
      await()
          .atMost(PATIENCE)
          .until(() -> run.isDone() || others.getFirst().height(ChainKind.ALPHA) >= 1);
      network.start(others.getLast());
      Joining joining = run.get();

      assertThat(joining.exitCode()).as(joining.err() + joining.out()).isEqualTo(ExitCode.DONE);
      JsonNode result = Json.parse(joining.out());
      assertThat(result.path("fired").path("equivocate-votes").asLong()).isPositive();
      assertThat(Path.of(result.path("report").asString())).isNotEmptyFile();
      assertThat(Joining.chaos("replay", result.path("directory").asString(), "--check-only"))
          .extracting(Joining::exitCode)
          .isEqualTo(ExitCode.DONE);
      await().atMost(PATIENCE).until(() -> others.stream().anyMatch(ChaosJoinIT::hasEvidence));

      network.start(own);
      network.kill(others.getLast());
      long goal = others.getFirst().height(ChainKind.ALPHA) + 3;
      await()
          .atMost(PATIENCE)
          .failFast(() -> assertThat(network.isAlive(own)).as(network.logTail(own)).isTrue())
          .until(() -> own.height(ChainKind.ALPHA) >= goal);
    }
  }

  private static boolean hasEvidence(LiveMember member) {
    return member.status().filter(status -> !status.offenders().isEmpty()).isPresent();
  }
}
