package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Relay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a validator, an observer {@code near} that dials it through a relay, and an observer {@code
 * far} that knows only {@code near}, by a name that does not exist at first.
 */
@NotInMainnetBuild
@Tag("full")
class ObserversIT {
  private static final String HOSTS = "127.0.0.1 localhost itself.test\n";

  /** The validator gossips this address, at which nothing listens. */
  private static final Map<String, String> HIDDEN = Map.of("ADN_P2P_ADVERTISED_PORT", "1");

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir private Path directory;

  @Test
  void anObserverBehindAnObserverIsReadyOnlyWhileItsBlocksAreRecent() throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("network"), 1, 200);
        Relay relay = Relay.to(network.members().getFirst().p2pPort())) {
      LiveMember validator = network.members().getFirst();
      LiveMember near = network.newcomer("near", List.of("--observer"));
      network.start(validator, HIDDEN);
      network.start(near, Map.of("ADN_P2P_PEERS", "127.0.0.1:" + relay.port()));
      LiveMember far = network.newcomer("far", List.of("--observer"));
      Path hosts = Files.writeString(directory.resolve("hosts"), HOSTS);
      String name = "near.test:" + near.p2pPort();
      Map<String, String> byName =
          Map.of(
              "ADN_P2P_PEERS", name + ",itself.test:" + far.p2pPort(),
              "JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
      network.start(far, byName);

      until(() -> !warnings(network, far, name).isEmpty());
      assertThat(readiness(far).statusCode()).isEqualTo(503);
      Files.writeString(hosts, HOSTS + "127.0.0.9 near.test\n127.0.0.1 near.test\n");
      until(() -> hasLongHeardNoValidator(far) && readiness(far).statusCode() == 200);
      assertThat(far.peerAddresses()).containsOnly(name);
      assertThat(warnings(network, far, name)).as("unreachable, then reached").hasSize(2);
      assertThat(warnings(network, far, "itself.test")).isEmpty();

      relay.holdAllTraffic();
      until(() -> isBehind(far));
      network.kill(far);
      network.start(far, byName);
      until(() -> far.height(ChainKind.ALPHA) > 0 && far.height(ChainKind.DELTA) > 0);
      assertThat(readiness(far).statusCode()).as("restarted behind a stale peer").isEqualTo(503);
      until(() -> readiness(validator).statusCode() == 200);

      relay.heal();
      until(() -> readiness(far).statusCode() == 200);
    }
  }

  private static boolean hasLongHeardNoValidator(LiveMember member) {
    return member
        .status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA))
        .filter(alpha -> !alpha.liveness().missing().isEmpty())
        .isPresent();
  }

  private boolean isBehind(LiveMember member) throws IOException, InterruptedException {
    return readiness(member).body().contains("{\"name\":\"current_alpha\",\"ok\":false");
  }

  private static List<String> warnings(LiveNetwork network, LiveMember member, String about)
      throws IOException {
    return Files.readAllLines(network.log(member)).stream()
        .filter(line -> line.contains("WARN") && line.contains(about))
        .toList();
  }

  private HttpResponse<String> readiness(LiveMember member)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + member.restPort() + "/readyz?verbose");
    return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(90)).until(condition);
  }
}
