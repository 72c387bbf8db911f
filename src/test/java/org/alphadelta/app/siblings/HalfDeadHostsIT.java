package org.alphadelta.app.siblings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Etcd;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SyncDelay;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parts of a cluster that still run, but should not count. The only validator has two real machines
 * and three real members, so a new block shows that it signs. All tests share them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HalfDeadHostsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Cli cli = new Cli();
  private LiveNetwork network;
  private EtcdCluster etcd;
  private LiveMember first;
  private LiveMember second;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    assumeTrue(EtcdCluster.isOnPath("etcd") && SyncDelay.isPossible(), "needs etcd and strace");
    network = LiveNetwork.found(directory, 1, 1_000);
    first = network.members().getFirst();
    etcd = EtcdCluster.start(directory.resolve("etcd"), 3);
    String listen = "127.0.0.1:" + Ports.free(1, first.p2pPort()).getFirst();
    LiveCluster.run(first, "init --machine m1 --listen %s --etcd %s", listen, etcd.folder());
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    LiveCluster.add(machines, "m2");
    second = machines.getLast();
    machines.forEach(network::start);
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(network).ifPresent(LiveNetwork::close);
    Optional.ofNullable(etcd).ifPresent(EtcdCluster::close);
  }

  @BeforeEach
  void awaitWholeCluster() {
    await("a whole cluster", () -> type(first, "cluster status").exitCode() == ExitCode.DONE);
  }

  @Test
  @Order(1)
  void theStatusNamesAMemberWhoseDiskHangs() {
    int follower = (etcd.findLeader().orElseThrow() + 1) % 3;
    etcd.delaySyncs(follower, Etcd.HUNG);
    try {
      awaitNaming("e" + follower + " does not answer");
      awaitBlocks(first);
    } finally {
      etcd.delaySyncs(follower, Duration.ZERO);
    }
  }

  /** At 600 ms, an election sometimes does it. At 400 ms, only a signer can. */
  @Tag("full")
  @Order(2)
  @ParameterizedTest
  @ValueSource(ints = {400, 600})
  void aSlowLeaderIsReplacedAndNamed(int syncMillis) {
    int slow = etcd.findLeader().orElseThrow();
    etcd.delaySyncs(slow, Duration.ofMillis(syncMillis));
    try {
      await("another leader", () -> etcd.findLeader().filter(now -> now != slow).isPresent());
      awaitNaming("2 of etcd's 3 members work: e" + slow + " ");
      awaitBlocks(first);
    } finally {
      etcd.delaySyncs(slow, Duration.ZERO);
    }
  }

  @Test
  @Tag("full")
  @Order(3)
  void aRemovedMachineThatStillRunsSignsNothingAndBlocksNoRotation() throws IOException {
    network.stop(List.of(first));
    type(first, "cluster leave m2 --yes").exitsWith(ExitCode.DONE);

    await("the reason", () -> type(second, "status").out().contains("m2 was removed"));
    assertThat(type(second, "status").exitCode()).isNotZero();
    long height = second.newestHeight();
    assertThat(Waiting.until(Duration.ofSeconds(4), () -> second.newestHeight() > height + 1))
        .as("blocks by the removed machine")
        .isFalse();

    String key = type(first, "signer add-key -o json").json().path("key").asString();
    network.start(first);
    awaitBlocks(first);
    type(first, "validator rotate-key --yes").exitsWith(ExitCode.DONE);
    await(
        "the rotation",
        () ->
            first
                .ask("/v1/node/status")
                .filter(all -> all.at("/validator/key").asString().equals(key))
                .isPresent());
    awaitBlocks(first);
    assertThat(
            type(first, "signer status -o json")
                .json()
                .at("/etcd/signers")
                .findValuesAsString("name"))
        .containsExactly("m1");
    assertThat(network.isAlive(second)).isTrue();
  }

  private Cli.Outcome type(LiveMember machine, String command) {
    return cli.type(command + " --home %s", machine.home());
  }

  private void awaitNaming(String text) {
    for (LiveMember machine : List.of(first, second)) {
      await(
          text,
          () -> {
            Cli.Outcome status = type(machine, "cluster status");
            return status.exitCode() == ExitCode.NO && status.out().contains(text);
          });
    }
  }

  private void awaitBlocks(LiveMember at) {
    await("a block", () -> at.newestHeight() > 0);
    long height = at.newestHeight();
    await("blocks", () -> at.newestHeight() > height + 2);
  }

  private void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(400), condition))
        .as(() -> what + "; " + type(first, "cluster status") + type(second, "status"))
        .isTrue();
  }
}
