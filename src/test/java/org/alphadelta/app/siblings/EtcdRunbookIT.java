package org.alphadelta.app.siblings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.app.Runbook;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Waiting;
import org.alphadelta.signer.store.SignerHome;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each trouble of docs/runbooks/cluster.md#trouble-with-etcd on three hosts, and types the
 * commands of its section. Only the first host runs its node. The chain needs that validator, so a
 * new block shows that it signs. All tests share one network, and leave it healthy.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdRunbookIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String FIRST = "v2";
  private static final List<String> OTHERS = List.of("m2", "m3");
  private static final String[] ALL = {FIRST, "m2", "m3"};

  private final Cli cli = new Cli();
  private LiveNetwork network;
  private EtcdHosts hosts;
  private LiveMember peer;
  private LiveMember machine;

  @BeforeAll
  void growWhileTheValidatorSigns(@TempDir Path directory) throws IOException {
    assumeTrue(EtcdCluster.isOnPath("etcd"), "etcd is missing");
    network = LiveNetwork.found(directory, 2, 1_000);
    peer = network.members().getFirst();
    machine = network.members().getLast();
    hosts = new EtcdHosts(directory);
    hosts.form(FIRST, "m2", "m3");
    network.members().forEach(network::start);
    for (String other : OTHERS) {
      hosts.beginJoin(other, "").exitsWith(ExitCode.CANNOT_TELL);
      awaitBlocks();
      hosts.start(other);
      hosts.run(other, "join").exitsWith(0);
    }
    awaitBlocks();
  }

  @AfterAll
  void stop() {
    if (network != null) {
      network.close();
    }
    if (hosts != null) {
      hosts.close();
    }
  }

  @AfterEach
  void theConditionEndsAndTheValidatorSigns() {
    awaitBlocks();
    await("the end", () -> conditions().stream().noneMatch(code -> code.startsWith("etcd-")));
    assertThat(peer.status().orElseThrow().evidence()).isZero();
  }

  @Test
  void signingResumesByItselfWhenEtcdIsBack() {
    hosts.kill(FIRST, "m2");

    awaitCondition("etcd-away");
    hosts.start(FIRST);
    hosts.start("m2");
  }

  @Test
  void aSlowEtcdIsReportedWhileItLasts() {
    hosts.kill(ALL);
    List<Process> members = startAll();
    await(
        "etcd-slow",
        () -> {
          members.forEach(member -> hosts.setFrozen(member, true));
          SystemCommand.run(List.of("sleep", "0.4"));
          members.forEach(member -> hosts.setFrozen(member, false));
          return conditions().contains("etcd-slow");
        });
  }

  @Test
  void theWarningAboutTheQuotaEndsWhenTheSpaceIsFreed() throws IOException {
    hosts.kill(ALL);
    for (String host : ALL) {
      Files.writeString(
          hosts.home(host).resolve("etcd/etcd.yml"),
          "quota-backend-bytes: 20000000\n",
          StandardOpenOption.APPEND);
    }
    startAll();
    for (int i = 0; i < 11; i++) {
      assertThat(hosts.tryPut(FIRST, "other", new byte[1_000_000])).isTrue();
    }

    awaitCondition("etcd-near-quota");
    awaitBlocks();
    follow("etcd-is-near-its-quota", FIRST, "");
  }

  @Test
  void aMemberThatHasLostItsDataIsReplaced() throws IOException {
    hosts.loseData("m2");

    awaitCondition("etcd-member-lost");
    awaitBlocks();
    hosts.beginJoin("m2", "").exitsWith(ExitCode.CANNOT_TELL);
    hosts.start("m2");
    follow("a-member-is-lost", "m2", "");
  }

  @Test
  void restoredDisksSuspendTheValidatorUntilItIsRecovered() throws IOException {
    hosts.kill(ALL);
    for (String host : ALL) {
      Directories.copy(hosts.home(host).resolve("etcd"), hosts.home(host + "-copy"));
    }
    startAll();
    awaitBlocks();

    hosts.kill(ALL);
    for (String host : ALL) {
      Directories.delete(hosts.home(host).resolve("etcd"));
      Files.move(hosts.home(host + "-copy"), hosts.home(host).resolve("etcd"));
    }
    startAll();

    awaitCondition("etcd-rolled-back");
    long stalled = peer.newestHeight();
    network.kill(machine);
    network.start(machine);
    awaitCondition("etcd-rolled-back");
    await("the stall", () -> conditions().contains("chain-stalled"));
    assertThat(peer.newestHeight()).isLessThanOrEqualTo(stalled + 1);
    network.stop(List.of(machine));
    recover(FIRST);
    network.start(machine);
  }

  @Test
  void aLostMajorityNeedsNoKeyOfTheAuthority() throws IOException {
    hosts.kill(ALL);
    for (String other : OTHERS) {
      Directories.delete(hosts.home(other));
    }
    Files.delete(accessOf(FIRST).resolve("ca.key"));
    hosts.run(FIRST, "refound --yes").exitsWith(ExitCode.SAFETY_STOP);
    network.stop(List.of(machine));

    refound();
    recover(FIRST);
    network.start(machine);

    awaitBlocks();
    for (String other : OTHERS) {
      hosts.add(FIRST, other, " --replace").exitsWith(0);
      hosts.join(other);
    }
  }

  @Test
  void aForgedValueStopsTheSigningUntilEtcdIsReplaced() throws IOException {
    String validator = SignerHome.locate(machine.home()).readSettings().identity().hex();
    assertThat(hosts.tryPut(FIRST, "adn/" + validator + "/state/validator", "?".getBytes(UTF_8)))
        .isTrue();

    awaitCondition("etcd-forged");
    network.stop(List.of(machine));
    hosts.kill(ALL);
    String authority = Files.readString(accessOf(FIRST).resolve("ca.pem"));
    Files.delete(accessOf(FIRST).resolve("ca.key"));
    refound();
    assertThat(accessOf(FIRST).resolve("ca.pem")).content().isNotEqualTo(authority);
    assertThat(machine.home().resolve("etcd/data/former-member/wal")).isNotEmptyDirectory();
    for (String other : OTHERS) {
      Directories.delete(accessOf(other));
      Directories.copy(accessOf(FIRST), accessOf(other));
    }
    List.of(ALL).forEach(this::recover);
    network.start(machine);
    OTHERS.forEach(hosts::join);
  }

  private Path accessOf(String host) {
    return SignerHome.locate(hosts.home(host)).etcdFolder();
  }

  private List<Process> startAll() {
    List<Process> members = new ArrayList<>();
    List.of(ALL).forEach(host -> members.add(hosts.start(host)));
    List.of(ALL).forEach(hosts::awaitWorking);
    return members;
  }

  private void refound() {
    follow("found-a-new-etcd", FIRST, " --yes");
    hosts.start(FIRST);
    hosts.awaitWorking(FIRST);
  }

  private void recover(String host) {
    follow("etcd-has-gone-back-in-time", host, " --wait 1s --accept-double-signing --yes");
  }

  /** Types the commands of a section on one host. */
  private void follow(String anchor, String host, String options) {
    List<String> commands = Runbook.named("cluster").section(anchor).commands();
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      String line =
          command
              .replaceAll("node[12]", hosts.home(host).toString())
              .replace("http://10.0.0.9:4180", peer.node().toString());
      cli.run((Object[]) Runbook.arguments(line + options)).exitsWith(0);
    }
  }

  private List<String> conditions() {
    return machine.ask("/v1/node/status").stream()
        .flatMap(status -> status.path("conditions").findValuesAsString("code").stream())
        .toList();
  }

  private void awaitCondition(String code) {
    await(code, () -> conditions().contains(code));
  }

  private void awaitBlocks() {
    long height = Math.max(0, peer.newestHeight());
    await("blocks", () -> peer.newestHeight() > height + 2);
  }

  private void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(300), condition))
        .as(() -> what + "; the machine reports " + conditions())
        .isTrue();
  }
}
