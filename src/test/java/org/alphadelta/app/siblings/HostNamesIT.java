package org.alphadelta.app.siblings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a sole validator whose parts know each other by name. Each process has a hosts file. */
@Tag("full")
class HostNamesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @TempDir private Path directory;
  private LiveNetwork network;
  private LiveMember first;

  @BeforeEach
  void found() throws IOException {
    network = LiveNetwork.found(directory, 1, 200);
    first = network.members().getFirst();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void signsWithoutTheNameOfEtcdAndFollowsItWhenItMoves() throws IOException {
    assumeTrue(EtcdCluster.isInstalled(), "etcd is missing");
    List<Integer> ports = Ports.free(3, first.p2pPort());
    Path etcd = directory.resolve("etcd");
    OperatorCommands.json(
        Terminal.words("cluster etcd --out %s %s", etcd, "e1=etcd.test:" + ports.get(0)));
    Process member = startEtcd(etcd.resolve("e1"), "127.0.0.2:" + ports.get(0), ports.get(1));
    try {
      String hosts = writeHosts("m1", "127.0.0.2 etcd.test");
      List<String> init =
          Terminal.words(
              "cluster init --home %s --machine m1 --listen %s --etcd %s",
              first.home(), "127.0.0.1:" + ports.get(2), etcd);
      SystemCommand.run(Launch.ofBuiltJar().withOptions(List.of(hosts)).adn(init, false));
      start(first, hosts);
      awaitBlocks(first, 2);

      writeHosts("m1");
      awaitBlocks(first, 15);

      member.destroyForcibly().onExit().join();
      member = startEtcd(etcd.resolve("e1"), "127.0.0.3:" + ports.get(0), ports.get(1));
      writeHosts("m1", "127.0.0.3 etcd.test");
      awaitBlocks(first, 3);
    } finally {
      member.destroyForcibly().onExit().join();
    }
  }

  /** etcd reads no hosts file of the JDK, so it keeps its name only for its clients. */
  private Process startEtcd(Path folder, String address, int peerPort) throws IOException {
    Path settings = folder.resolve("etcd.yml");
    Files.writeString(
        settings,
        Files.readString(settings)
            .replaceAll("(?m)^(listen-client-urls: ).*", "$1https://" + address)
            .replaceAll(
                "(?m)^(listen-peer-urls: |initial-advertise-peer-urls: |initial-cluster: e1=).*",
                "$1https://127.0.0.1:" + peerPort));
    return new ProcessBuilder("etcd", "--config-file", "etcd.yml")
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("etcd.log").toFile())
        .start();
  }

  @Test
  void machinesMeetAlthoughEachHostMapsItsOwnNameToALoopbackAddress() throws IOException {
    List<Integer> ports = Ports.free(6, first.p2pPort());
    var signer = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    String label = network.pair().network().toString();
    String linkKey =
        signer
            .run("init", "--network", label, "--from", first.home().toString(), "--yes")
            .path("link_key")
            .asString();
    Files.writeString(
        first.home().resolve("config/adn.conf"),
        "adn.signer.port = " + ports.get(0) + "\n",
        StandardOpenOption.APPEND);
    var one =
        LiveCluster.run(
            first, "init --machine m1 --listen %s --signer %s", "host-a:" + ports.get(1), linkKey);
    Path home = directory.resolve("m2");
    var two =
        LiveCluster.run(
            first,
            "add m2 --out %s --listen %s --set %s --set %s --set %s",
            home,
            "host-b:" + ports.get(2),
            "adn.p2p.port=" + ports.get(3),
            "adn.rest.port=" + ports.get(4),
            "adn.signer.port=" + ports.get(5));
    LiveMember second = LiveMember.in(home);
    String nodes = one.path("signer_node").asString() + "," + two.path("signer_node").asString();
    String elsewhere = writeHosts("signer", "127.0.0.2 host-a", "127.0.0.3 host-b");
    String secondHosts = writeHosts("m2", "127.0.0.2 host-a", "127.0.1.1 host-b");

    network.start(
        "signer",
        Launch.ofBuiltJar()
            .withOptions(List.of(elsewhere))
            .adn(signer.command("serve", "--node", nodes), false));
    start(first, writeHosts("m1", "127.0.1.1 host-a", "127.0.0.3 host-b"));
    start(second, secondHosts);

    await(
        "a whole cluster", () -> countReadyMachines(first) == 2 && countReadyMachines(second) == 2);
    try (Socket peer = new Socket("127.0.0.3", second.p2pPort())) {
      assertThat(peer.isConnected()).isTrue();
    }

    writeHosts("signer");
    writeHosts("m1");
    network.kill(second);
    awaitBlocks(first, 10);
    start(second, secondHosts);
    await(
        "the return without names",
        () -> countReadyMachines(first) == 2 && countReadyMachines(second) == 2);
    network.kill(first);
    awaitBlocks(second, 3);
  }

  private static long countReadyMachines(LiveMember at) {
    return at.ask("/v1/node/status").stream()
        .flatMap(status -> status.at("/cluster/machines").findValuesAsString("state").stream())
        .filter("ready"::equals)
        .count();
  }

  /** Returns the JVM option that makes a process use the file. */
  private String writeHosts(String process, String... lines) throws IOException {
    return "-Djdk.net.hosts.file="
        + Files.write(directory.resolve(process + ".hosts"), List.of(lines));
  }

  private void start(LiveMember machine, String hosts) {
    network.start(machine, Map.of("JDK_JAVA_OPTIONS", hosts));
  }

  private static void awaitBlocks(LiveMember at, int count) {
    long height = Math.max(0, at.newestHeight());
    await(count + " blocks", () -> at.newestHeight() >= height + count);
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
