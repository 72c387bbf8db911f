package org.alphadelta.app.cluster;

import static org.alphadelta.app.cluster.ClusterStatus.awaitSigning;
import static org.alphadelta.app.cluster.ClusterStatus.awaitStatus;
import static org.alphadelta.app.cluster.ClusterStatus.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.storage.disk.HomeLayout;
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
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        SoleValidator sole = SoleValidator.found(directory)) {
      patroni.start();
      Path home = sole.home();
      SoleValidator.command("cluster", "schema", "--no-tls", "--database", patroni.addresses());
      // A host without power refuses no connection. It lets each one time out.
      formCluster(home, "127.0.0.1:" + silent.getLocalPort() + "," + patroni.addresses());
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
            .contains("none of the 4 database servers")
            .doesNotContain("failover or restore", "two database servers", "database-asynchronous");

        String last = patroni.synchronousStandby();
        patroni.control("edit-config", "--force", "--quiet", "--set", "synchronous_mode=false");
        await()
            .atMost(Patroni.PATIENCE)
            .until(() -> one.log().contains("condition.started database-asynchronous"));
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
        new HomeLayout(home),
        text ->
            EditedConfig.withValues(
                text,
                Map.of(
                    ClusterKeys.SYNCHRONOUS_FAILOVER.key(),
                    "true",
                    ConfigKeys.P2P_PORT.key(),
                    ports.getFirst().toString())));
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
}
