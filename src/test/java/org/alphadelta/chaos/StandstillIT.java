package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Waiting;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops two of four real validators. Until they return, the others must report the stall and name
 * them in the readiness check, status, metrics and log.
 */
@NotInMainnetBuild
class StandstillIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir private Path directory;

  /** The number of log lines to skip, because a slow start may already have logged stalls. */
  private int linesBefore;

  @Test
  void aChainWithoutAQuorumSaysWhoIsMissingUntilTheyAreBack() throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, 200)) {
      List<LiveMember> all = network.members();
      List<LiveMember> gone = all.subList(2, 4);
      all.forEach(network::start);
      all.forEach(member -> await("ready", () -> isReady(member)));
      // For the first few seconds, even a validator that has sent nothing counts as present.
      await(
          "all heard",
          () -> all.getFirst().height(ChainKind.DELTA) >= 10 && seesAll(all.getFirst()));
      linesBefore = Files.readAllLines(network.log(all.getFirst())).size();

      for (LiveMember member : gone) {
        signal("STOP", network.pid(member));
      }
      all.subList(0, 2).forEach(member -> await("not ready", () -> !isReady(member)));
      reports(network, all.getFirst(), gone);

      for (LiveMember member : gone) {
        signal("CONT", network.pid(member));
      }
      all.forEach(member -> await("ready again", () -> isReady(member)));
      assertThat(logged(network, all.getFirst(), "alpha g0 has resumed at height")).isNotEmpty();

      gone.forEach(network::kill);
      await("not ready after the kill", () -> !isReady(all.getFirst()));
      long height = all.getFirst().height(ChainKind.ALPHA);
      gone.forEach(network::start);
      all.forEach(member -> await("ready after the restart", () -> isReady(member)));
      await("blocks", () -> all.getFirst().height(ChainKind.ALPHA) > height);
    }
  }

  private void reports(LiveNetwork network, LiveMember member, List<LiveMember> gone)
      throws IOException {
    List<String> names = gone.stream().map(LiveMember::address).toList();
    // Delta may stall first, and Alpha may stall before it reports both validators as missing.
    await(
        "both named for Alpha",
        () ->
            Stream.concat(names.stream(), Stream.of("last seen"))
                .allMatch(warningOfAlpha(member)::contains));
    // The other running validator is also reported as missing whenever it is slow.
    Awaitility.await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(
            () -> {
              assertThat(get(member, "/readyz?verbose").body())
                  .contains("progress_alpha")
                  .contains(names);
              assertThat(get(member, "/metrics").body())
                  .containsPattern("adn_stalled\\{chain=\"alpha\"[^\n]* 1.0")
                  .containsPattern("adn_missing_validators\\{chain=\"alpha\"[^\n]* 2.0");
            });
    assertThat(logged(network, member, "alpha g0 is stalled at height [1-9].*"))
        .filteredOn(line -> names.stream().allMatch(line::contains))
        .hasSize(1);
  }

  private static String warningOfAlpha(LiveMember member) {
    return member.status().stream()
        .flatMap(status -> status.warnings().stream())
        .filter(warning -> warning.startsWith("alpha g0 is stalled at height "))
        .findFirst()
        .orElse("");
  }

  private static boolean seesAll(LiveMember member) {
    return member
        .status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA))
        .map(ChainStatusJson::liveness)
        .filter(now -> now.inSight() == 4 && !now.stalled())
        .isPresent();
  }

  private List<String> logged(LiveNetwork network, LiveMember member, String pattern)
      throws IOException {
    return Files.readAllLines(network.log(member)).stream()
        .skip(linesBefore)
        .filter(line -> line.matches(".*" + pattern + ".*"))
        .toList();
  }

  private boolean isReady(LiveMember member) {
    try {
      return get(member, "/readyz").statusCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  private HttpResponse<String> get(LiveMember member, String path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + member.restPort() + path);
    try {
      return http.send(
          HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(10)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private static void signal(String name, long pid) throws IOException, InterruptedException {
    Process kill = new ProcessBuilder("kill", "-" + name, String.valueOf(pid)).start();
    assertThat(kill.waitFor()).isZero();
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
