package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.cli.Typed;
import org.alphadelta.cluster.EditedConfig;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.Home;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SystemCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A clustered validator whose database runs under a real Patroni. The machine m3 never starts, so
 * signing resumes by itself only after a failover that the machines believe to be synchronous.
 */
@NotInMainnetBuild
@Tag("full")
class PatroniIT {
  @TempDir private Path directory;

  @Test
  @Timeout(600)
  void signsOnAfterASwitchoverAndAFailoverUnlessCommitsWereAsynchronous() throws IOException {
    assumeTrue(Patroni.isInstalled(), "Patroni, etcd or PostgreSQL is not installed");
    try (Patroni patroni = new Patroni();
        SoleValidator sole = SoleValidator.found(directory)) {
      patroni.start();
      Path home = sole.home();
      formCluster(home, patroni.addresses());
      try (Adn.RunningNode one = Adn.RunningNode.start(home, directory.resolve("m1.log"));
          Adn.RunningNode two =
              Adn.RunningNode.start(directory.resolve("m2"), directory.resolve("m2.log"))) {
        long epoch = awaitSigning(home, 0);

        switchOver(patroni, patroni.synchronousStandby());
        epoch = awaitSigning(home, epoch);

        String promoted = patroni.synchronousStandby();
        patroni.kill(patroni.leader());
        epoch = awaitSigning(home, epoch);
        assertThat(patroni.leader()).isEqualTo(promoted);
        assertThat(one.log() + two.log())
            .doesNotContain("failover or restore", "two database servers", "database-asynchronous");

        String last = patroni.synchronousStandby();
        patroni.control("edit-config", "--force", "--quiet", "--set", "synchronous_mode=false");
        sole.until(
            one,
            "/v1/status",
            answer -> answer.body().toString().contains("database-asynchronous"));
        assertThat(status(home).path("database_warnings")).hasSize(1);
        switchOver(patroni, last);
        awaitStatus(home, status -> status.path("doubt").asText().contains("timeline changed"));

        OnClusterHome.at(directory.resolve("m3"), "cluster recover");
        awaitSigning(home, epoch);
        assertThat(List.of(one, two)).allMatch(Adn.RunningNode::isAlive);
      }
    }
  }

  private void formCluster(Path home, String servers) throws IOException {
    List<Integer> ports = Ports.free(4, 17 * (int) ProcessHandle.current().pid());
    EditedConfig.write(
        new Home(home),
        text ->
            EditedConfig.with(
                text,
                Map.of(
                    ClusterKeys.SYNCHRONOUS_FAILOVER.key(),
                    "true",
                    ConfigKeys.P2P_PORT.key(),
                    ports.getFirst().toString())));
    SoleValidator.command("cluster", "schema", "--no-tls", "--database", servers);
    SoleValidator.command(
        Typed.words(
            "cluster init --machine m1 --no-tls --database %s --listen %s --home %s",
            servers, "127.0.0.1:" + ports.get(1), home));
    for (int number : List.of(2, 3)) {
      String name = "m" + number;
      SoleValidator.command(
          Typed.words(
              "cluster add %s --set adn.p2p.port=0 --listen %s --out %s --home %s",
              name, "127.0.0.1:" + ports.get(number), directory.resolve(name), home));
    }
  }

  private static void switchOver(Patroni patroni, String to) {
    patroni.control("switchover", "--force", "--candidate", to);
    await().atMost(Patroni.PATIENCE).until(patroni::leader, to::equals);
  }

  /** Waits for a signature in an epoch above this one, and returns that epoch. */
  private static long awaitSigning(Path home, long above) {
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

  private static JsonNode awaitStatus(Path home, Predicate<JsonNode> condition) {
    return await()
        .atMost(Patroni.PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> status(home), condition);
  }

  private static JsonNode status(Path home) throws IOException {
    Outcome outcome = OnClusterHome.at(home, "cluster status -o json");
    return new JsonMapper().readTree(outcome.out());
  }
}
