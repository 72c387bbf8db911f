package org.alphadelta.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.Relay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of four validators runs on three machines, and has rotated its key. */
@Tag("full")
@NotInMainnetBuild
class RotatedClusterIT {
  @TempDir private Path directory;

  @Test
  void aHolderThatIsCutOffFromItsPeersLosesTheSeat() throws IOException {
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
    var plan = new ClusterPlan(0, 0, List.of(), Duration.ZERO, 500, false, directory);
    try (LiveCluster cluster = LiveCluster.found(plan)) {
      shareNextKey(cluster.machines());
      cluster.start();
      until(() -> cluster.isComplete() && cluster.height() > 10 && signs(cluster));
      Path home = cluster.holder().orElseThrow().member().home();
      new Cli().type("validator rotate-key --yes --wait --home %s", home).exitsWith(0);
      long rotated = cluster.height();
      until(() -> cluster.isComplete() && cluster.height() > rotated + 5 && signs(cluster));
      assertThat(cluster.database().sql("adn", "-c", "SELECT * FROM adn.machine"))
          .as("what 'adn cluster status' shows")
          .contains("v1b")
          .doesNotContain("does not find");

      LiveMachine holder = cluster.holder().orElseThrow();
      holder.toPeers().forEach(Relay::cut);

      until(
          () -> cluster.holder().filter(now -> !now.equals(holder)).isPresent() && signs(cluster));
    }
  }

  private void shareNextKey(List<LiveMachine> machines) throws IOException {
    LiveMember first = machines.getFirst().member();
    String name = "validator-" + first.key().brief() + "-1.key";
    Path key = directory.resolve(name);
    new Cli()
        .type("keys generate %s --passphrase-file %s", key, first.home().resolve("keys/passphrase"))
        .exitsWith(0);
    for (LiveMachine machine : machines) {
      Files.copy(
          key,
          machine.member().home().resolve("keys").resolve(name),
          StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  private static boolean signs(LiveCluster cluster) {
    long height = cluster.height();
    return cluster
        .holder()
        .flatMap(holder -> holder.member().status())
        .filter(status -> status.validator().isPresent())
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA))
        .filter(alpha -> alpha.signedHeight() >= height - 1)
        .isPresent();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500)).until(condition);
  }
}
