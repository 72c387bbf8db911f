package org.alphadelta.app.cluster;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.alphadelta.app.Adn.Outcome;

/** Watches a running cluster with {@code adn cluster status}. */
final class ClusterStatus {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private ClusterStatus() {}

  /** Waits for a signature in an epoch above this one, and returns that epoch. */
  static long awaitSigning(Path home, long above) {
    awaitStatus(home, status -> status.path("epoch").asLong() > above);
    long since = System.nanoTime();
    JsonNode signing =
        awaitStatus(
            home,
            status ->
                !status.hasNonNull("not_signing")
                    && status.path("signed_seconds_ago").asDouble(Double.MAX_VALUE) + 1
                        < Duration.ofNanos(System.nanoTime() - since).toSeconds());
    return signing.path("epoch").asLong();
  }

  static JsonNode awaitStatus(Path home, Predicate<JsonNode> condition) {
    return await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> status(home), condition);
  }

  static JsonNode status(Path home) throws IOException {
    Outcome outcome = OnClusterHome.at(home, "cluster status -o json");
    return new JsonMapper().readTree(outcome.out());
  }
}
