package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/tutorials/cluster.md, on a chain that needs the cluster's votes. */
@Tag("full")
class LocalClusterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final CommandTree tree = new CommandTree();
  @TempDir private Path base;

  @AfterEach
  void killAll() {
    testnet("stop --kill");
  }

  @Test
  void theValidatorSignsWhileAHostIsDown() throws IOException {
    assumeTrue(EtcdCluster.isInstalled(), "etcd or etcdctl is missing");
    testnet("up --cluster --validators 2").exitsWith(0);
    LiveMember m3 = LiveMember.in(MissionDirectory.local(base).home("m3"));
    await("a healthy cluster", () -> isHealthy(m3));
    testnet("stop m4").isRefused(ExitCode.USAGE, "etcd-m3");

    testnet("stop --kill m1 etcd-m1").exitsWith(0);

    await("the warning", () -> hasLostEtcdMember(m3));
    long height = m3.newestHeight();
    await("blocks", () -> m3.newestHeight() > height + 2);
    testnet("up").exitsWith(0);
    await("a healthy cluster", () -> isHealthy(m3));
    testnet("stop").exitsWith(0);
    assertThat(MissionDirectory.local(base).listLiveProcesses()).isEmpty();
  }

  @Test
  void aLostHostIsNamed() throws IOException {
    assumeTrue(EtcdCluster.isInstalled(), "etcd or etcdctl is missing");
    MissionDirectory run = MissionDirectory.local(base);
    try (LocalDirectory directory = LocalDirectory.createAndLock(run)) {
      tree.type("adn init --network devnet --home " + run.home("v1")).exitsWith(0);
      Directories.copy(run.home("v1"), run.home("m1"));
      Directories.copy(run.home("v1"), run.home("m3"));
      EtcdCluster.writeSettings(
          Terminal.open(base.resolve("commands.sh"), command -> {}),
          run.etcd(),
          List.of("etcd-m1", "etcd-m2", "etcd-m3"),
          base.hashCode());
      Directories.delete(run.etcd().resolve("etcd-m2"));
      var local =
          new LocalNetwork(
              2, Optional.empty(), List.of(), List.of(), Optional.of(new LocalCluster("v2")));

      try {
        assertThat(local.describeLostHomes(run)).singleElement().asString().contains("local/m2");
        assertThat(LocalCluster.startEtcd(run)).singleElement().asString().contains("etcd-m2.log");
      } finally {
        directory.stopNodes();
      }
    }
  }

  private Cli.Outcome testnet(String arguments) {
    return tree.type("adn testnet %s --dir %s".formatted(arguments, base));
  }

  private static boolean isHealthy(LiveMember machine) {
    return !hasLostEtcdMember(machine)
        && machine.ask("/v1/cluster").stream()
            .anyMatch(
                cluster -> cluster.findValuesAsString("state").stream().allMatch("ready"::equals));
  }

  private static boolean hasLostEtcdMember(LiveMember machine) {
    return machine.ask("/v1/node/status").stream()
        .anyMatch(status -> status.findValuesAsString("code").contains("etcd-member-lost"));
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(300), condition)).as(what).isTrue();
  }
}
