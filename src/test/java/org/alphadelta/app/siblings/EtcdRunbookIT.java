package org.alphadelta.app.siblings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.alphadelta.app.Runbook;
import org.alphadelta.cli.Cli;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Waiting;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each trouble of docs/runbooks/cluster.md#trouble-with-etcd in three real members, and
 * types the commands of its section. The chain needs the machine's validator, so a new block shows
 * that it signs. All tests share one network, and leave it healthy.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdRunbookIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int MEMBERS = 3;

  private final Cli cli = new Cli();
  private Path directory;
  private LiveNetwork network;
  private EtcdCluster etcd;
  private List<URI> endpoints;
  private LiveMember peer;
  private LiveMember machine;

  @BeforeAll
  void start(@TempDir Path shared) throws IOException {
    assumeTrue(EtcdCluster.isInstalled(), "etcd or etcdctl is missing");
    directory = shared;
    network = LiveNetwork.found(directory, 2, 1_000);
    peer = network.members().getFirst();
    machine = network.members().getLast();
    etcd = EtcdCluster.start(directory.resolve("etcd"), MEMBERS);
    endpoints = EtcdAccess.read(etcd.folder()).endpoints();
    String listen = "127.0.0.1:" + Ports.free(1, machine.p2pPort()).getFirst();
    LiveCluster.run(machine, "init --machine m1 --listen %s --etcd %s", listen, etcd.folder());
    network.members().forEach(network::start);
    awaitBlocks();
  }

  @AfterAll
  void stop() {
    if (network != null) {
      network.close();
    }
    if (etcd != null) {
      etcd.close();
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
    etcd.kill(0);
    etcd.kill(1);

    awaitCondition("etcd-away");
    etcd.startAll();
    follow("etcd is away");
  }

  @Test
  void aSlowEtcdIsReportedWhileItLasts() {
    await(
        "etcd-slow",
        () -> {
          IntStream.range(0, MEMBERS).forEach(member -> etcd.setFrozen(member, true));
          shell("sleep 0.4");
          IntStream.range(0, MEMBERS).forEach(member -> etcd.setFrozen(member, false));
          return conditions().contains("etcd-slow");
        });
    follow("etcd is slow");
  }

  @Test
  void theWarningAboutTheQuotaEndsWhenTheSpaceIsFreed() {
    etcd.close();
    shell("echo 'quota-backend-bytes: 20000000' | tee -a etcd/*/etcd.yml");
    etcd.startAll();

    shell("for i in $(seq 11); do yes | head -c 1000000 | etcdctl put other/$i; done");

    awaitCondition("etcd-near-quota");
    awaitBlocks();
    shell("etcdctl del --prefix other/");
    follow("etcd is near its quota");
  }

  @Test
  void aMemberThatHasLostItsDataIsReplaced() {
    etcd.kill(1);
    shell("rm -r etcd/e1");

    awaitCondition("etcd-member-lost");
    awaitBlocks();
    follow("A member is lost");
    etcd.startAll();
  }

  @Test
  void aRestoredSnapshotSuspendsTheValidatorUntilItIsRecovered() {
    Runnable restore = etcd.takeSnapshot();
    awaitBlocks();

    restore.run();

    awaitCondition("etcd-rolled-back");
    long stalled = peer.newestHeight();
    network.kill(machine);
    network.start(machine);
    awaitCondition("etcd-rolled-back");
    await("the stall", () -> conditions().contains("chain-stalled"));
    assertThat(peer.newestHeight()).isLessThanOrEqualTo(stalled + 1);
    network.stop(List.of(machine));
    recover();
  }

  @Test
  void aForgedValueStopsTheSigningUntilEtcdIsReplaced() {
    shell("etcdctl put $(etcdctl get --prefix --keys-only adn/ | grep /state/validator) forged");

    awaitCondition("etcd-forged");
    network.stop(List.of(machine));
    etcd.close();
    shell("mv etcd evidence");
    type("adn cluster etcd --out " + etcd.folder() + " " + formatMembers());
    etcd.startAll();
    shell("cp etcd/{endpoints,ca.pem,client.pem,client.key} v2/signer/keys/etcd");
    recover();
  }

  private void recover() {
    follow("etcd has gone back in time");
    network.start(machine);
  }

  /** Types the commands of a section, with the addresses and folders of this network. */
  private void follow(String heading) {
    List<String> commands = commandsOf("### " + heading);
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      String line =
          command
              .replace(" ID", " $(etcdctl member list | grep ', e1,' | cut -d, -f1)")
              .replace("add m2", "add e1")
              .replace("10.0.0.2:2380", "127.0.0.1:" + (endpoints.get(1).getPort() + 1))
              .replace("m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3", formatMembers())
              .replace("http://10.0.0.9:4180", peer.node() + " --accept-double-signing --yes")
              .replace("--out etcd", "--out " + etcd.folder())
              .replace("node1", machine.home().toString());
      if (line.startsWith("adn ")) {
        type(line);
      } else {
        shell(line);
      }
    }
  }

  private static List<String> commandsOf(String heading) {
    return Runbook.named("cluster")
        .text()
        .lines()
        .dropWhile(line -> !line.equals(heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.startsWith("    "))
        .map(String::strip)
        .toList();
  }

  private void type(String line) {
    cli.run((Object[]) Runbook.arguments(line)).exitsWith(0);
  }

  /** Runs a line in the network's directory, after the runbook's variables for etcdctl. */
  private void shell(String line) {
    List<String> script = new ArrayList<>(List.of("cd " + directory));
    commandsOf("## Trouble with etcd").stream()
        .filter(command -> command.startsWith("export "))
        .forEach(script::add);
    script.add(line);
    SystemCommand.run(List.of("bash", "-ec", String.join("\n", script)));
  }

  private String formatMembers() {
    return "e0=%s e1=%s e2=%s".formatted(endpoints.toArray()).replace("https://", "");
  }

  private List<String> conditions() {
    return machine.ask("/v1/node/status").stream()
        .flatMap(status -> status.path("conditions").findValuesAsText("code").stream())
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
