package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.app.Runbook;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Waiting;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each trouble of docs/runbooks/etcd.md in the cluster of {@code adn testnet up --cluster},
 * and types the commands of its section. All tests share one network, and leave it healthy.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdRunbookIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String ALL_MACHINES = "m1 m2 m3";
  private static final String ALL_MEMBERS = "etcd-m1 etcd-m2 etcd-m3";

  private final CommandTree tree = new CommandTree();
  private Path base;
  private MissionDirectory run;
  private List<String> endpoints;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    base = directory;
    run = MissionDirectory.local(base);
    assumeTrue(EtcdCluster.isInstalled(), "etcd or etcdctl is missing");
    testnet("up --cluster");
    endpoints = Files.readAllLines(run.etcd().resolve("endpoints"));
    awaitHealth();
  }

  @AfterAll
  void killAll() throws IOException {
    if (!run.listLiveProcesses().isEmpty()) {
      testnet("stop --kill");
    }
  }

  @AfterEach
  void awaitHealth() {
    for (String name : LocalCluster.MACHINES) {
      await(
          "the health of " + name,
          () ->
              conditions(name).stream().noneMatch(code -> code.startsWith("etcd-"))
                  && tree.type("adn cluster status --home " + run.home(name)).exitCode() == 0);
    }
    awaitSignature();
    assertThat(node("v1").status().orElseThrow().evidence()).isZero();
  }

  @Test
  void signingResumesByItselfWhenEtcdIsBack() {
    testnet("stop --kill etcd-m1 etcd-m2");

    awaitCondition("etcd-away");
    assertSignsNothing();
    testnet("up");
    follow("etcd is away");
  }

  @Test
  void aSlowEtcdIsReportedWhileItLasts() throws IOException {
    List<String> pids =
        run.listLiveProcesses().stream()
            .filter(one -> one.name().startsWith("etcd-"))
            .map(one -> String.valueOf(one.pid()))
            .toList();

    await(
        "etcd-slow",
        () -> {
          shell("kill -STOP %1$s; sleep 0.4; kill -CONT %1$s".formatted(String.join(" ", pids)));
          return conditions("m3").contains("etcd-slow");
        });
    follow("etcd is slow");
  }

  @Test
  void theWarningAboutTheQuotaEndsWhenTheSpaceIsFreed() {
    testnet("stop --kill " + ALL_MEMBERS);
    shell(
        "for file in etcd/etcd-m?/etcd.yml; do sed -i /^quota/d $file; echo 'quota-backend-bytes: 40000000' >>$file; done");
    testnet("up");

    shell("for i in $(seq 22); do yes | head -c 1000000 | etcdctl put other/$i; done");

    awaitCondition("etcd-near-quota");
    awaitSignature();
    shell("etcdctl del --prefix other/");
    follow("etcd is near its quota");
  }

  @Test
  void aMemberThatHasLostItsDataIsReplaced() {
    testnet("stop --kill etcd-m2");
    shell("rm -r etcd/etcd-m2");
    awaitCondition("etcd-member-lost");

    follow("A member is lost");
    awaitSignature();
    testnet("up");
  }

  @Test
  void aRestoredSnapshotSuspendsTheValidatorUntilItIsRecovered() {
    shell("ETCDCTL_ENDPOINTS=%s etcdctl snapshot save old.db".formatted(endpoints.getFirst()));
    awaitSignature();
    testnet("stop --kill " + ALL_MEMBERS);
    for (int i = 0; i < endpoints.size(); i++) {
      shell(
          "rm -r etcd/etcd-m%1$s/data; etcdctl snapshot restore old.db --name etcd-m%1$s --data-dir etcd/etcd-m%1$s/data --initial-advertise-peer-urls %2$s --initial-cluster etcd-m1=%3$s,etcd-m2=%4$s,etcd-m3=%5$s"
              .formatted(i + 1, peerUrl(i), peerUrl(0), peerUrl(1), peerUrl(2)));
    }
    testnet("up");

    awaitCondition("etcd-rolled-back");
    testnet("stop --kill m3");
    testnet("up");
    awaitCondition("etcd-rolled-back");
    assertSignsNothing();
    recover();
  }

  @Test
  void aForgedValueStopsTheSigningUntilEtcdIsReplaced() {
    shell("etcdctl put $(etcdctl get --prefix --keys-only adn/ | grep /state/validator) forged");

    awaitCondition("etcd-forged");
    assertSignsNothing();
    testnet("stop " + ALL_MACHINES);
    testnet("stop --kill " + ALL_MEMBERS);
    shell("mv etcd evidence");
    tree.type("adn cluster etcd --out %s %s".formatted(run.etcd(), members())).exitsWith(0);
    shell(
        "for home in m?; do cp etcd/{endpoints,ca.pem,client.pem,client.key} $home/signer/keys/etcd; done");
    testnet("up");
    awaitCondition("etcd-rolled-back");
    recover();
  }

  private void recover() {
    testnet("stop " + ALL_MACHINES);
    follow("etcd has gone back in time");
    testnet("up");
  }

  /** Types the commands of a section, with the addresses and folders of this network. */
  private void follow(String heading) {
    List<String> commands = commandsOf("## " + heading);
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      String line =
          command
              .replace(" ID", " $(etcdctl member list | grep ', etcd-m2,' | cut -d, -f1)")
              .replace("add m2", "add etcd-m2")
              .replace("https://10.0.0.2:2380", peerUrl(1))
              .replace("m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3", members())
              .replace("http://10.0.0.9:4180", node("v1").node() + " --yes")
              .replace("--out etcd", "--out " + run.etcd())
              .replace("node1", run.home("m1").toString());
      if (line.startsWith("adn ")) {
        tree.type(line).exitsWith(0);
      } else {
        shell(line);
      }
    }
  }

  private static List<String> commandsOf(String heading) {
    return Runbook.named("etcd")
        .text()
        .lines()
        .dropWhile(line -> !line.equals(heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.startsWith("    "))
        .map(String::strip)
        .toList();
  }

  /** Runs a line in the network's directory, after the runbook's variables for etcdctl. */
  private void shell(String line) {
    List<String> script = new ArrayList<>(List.of("cd " + run.root()));
    commandsOf("# Trouble with etcd").stream()
        .filter(command -> command.startsWith("export "))
        .forEach(script::add);
    script.add(line);
    SystemCommand.run(List.of("bash", "-ec", String.join("\n", script)));
  }

  private String members() {
    return "etcd-m1=%s etcd-m2=%s etcd-m3=%s"
        .formatted(endpoints.toArray())
        .replace("https://", "");
  }

  private String peerUrl(int member) {
    return "https://127.0.0.1:" + (URI.create(endpoints.get(member)).getPort() + 1);
  }

  private void testnet(String arguments) {
    tree.type("adn testnet %s --dir %s".formatted(arguments, base)).exitsWith(0);
  }

  private LiveMember node(String name) {
    return LiveMember.in(run.home(name));
  }

  private List<String> conditions(String machine) {
    return node(machine).ask("/v1/node/status").stream()
        .flatMap(status -> status.path("conditions").findValuesAsText("code").stream())
        .toList();
  }

  private void awaitCondition(String code) {
    for (String machine : List.of("m2", "m3")) {
      await(code + " on " + machine, () -> conditions(machine).contains(code));
    }
  }

  private long signedHeight() {
    return Stream.of("m2", "m3")
        .flatMap(name -> node(name).status().stream())
        .flatMap(status -> LiveMember.chain(status, ChainKind.ALPHA).stream())
        .mapToLong(chain -> chain.signedHeight())
        .max()
        .orElse(0);
  }

  private void awaitSignature() {
    long height = node("v1").newestHeight() + 2;
    await("a signature", () -> signedHeight() > height);
  }

  private void assertSignsNothing() {
    long height = node("v1").newestHeight() + 2;
    await("blocks", () -> node("m3").newestHeight() > height + 3);
    assertThat(signedHeight()).isLessThanOrEqualTo(height);
  }

  private void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(300), condition))
        .as(() -> what + "; m3 reports " + conditions("m3"))
        .isTrue();
  }
}
