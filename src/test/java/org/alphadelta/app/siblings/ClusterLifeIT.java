package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.Setting;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator forms, watches, repairs and shrinks a cluster, on a chain that needs it. */
@Simulated
class ClusterLifeIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 40);

  @TempDir private Path directory;
  private Terminal cli;
  private LiveNetwork network;
  private LiveCluster cluster;
  private LiveMember peer;
  private LiveMember first;
  private LiveMember second;

  @Test
  void theStatusAndTheJournalsNameALostMachineUntilItIsRestored() throws IOException {
    form(NetworkId.DEVNET, 2);
    List.of(second, peer, first).forEach(network::start);
    awaitStates(first, "ready", "ready");
    assertExit(ExitCode.DONE, first, "cluster status");
    assertThat(assertExit(ExitCode.DONE, second, "journal show --cluster -o json").out())
        .contains("\"v2\"", "\"v2b\"");
    assertExit(ExitCode.DONE, first, "backup create %s", directory.resolve("backup"));

    network.kill(first);

    await("the warning", () -> hasLostRedundancy(second));
    assertThat(
            Json.parse(assertExit(ExitCode.NO, second, "cluster status -o json").out())
                .findValuesAsString("survives_loss"))
        .containsExactly("yes", "unknown");
    assertThat(assertExit(ExitCode.NO, second, "cluster status").out())
        .containsOnlyOnce("docs/runbooks/cluster.md");
    assertExit(ExitCode.UNREACHABLE, first, "cluster status");
    assertThat(assertExit(ExitCode.CANNOT_TELL, second, "journal show --cluster").err())
        .startsWith("v2: ");
    assertThat(assertExit(ExitCode.CANNOT_TELL, first, "journal show --cluster").err())
        .contains("v2b: ");
    for (String path : List.of("/v1/cluster", "/v1/node/status")) {
      assertThat(second.ask(path).orElseThrow().toString())
          .contains("v2b")
          .doesNotContain("127.0.0.1");
    }

    try (Stream<Path> entries = Files.list(first.home())) {
      entries
          .filter(one -> !one.endsWith("config") && !one.endsWith("keys"))
          .forEach(Directories::delete);
    }
    assertExit(ExitCode.DONE, first, "backup restore %s --yes", directory.resolve("backup"));
    network.start(first);
    awaitStates(second, "ready", "ready");
    await("the end of the warning", () -> !hasLostRedundancy(second));
  }

  @Test
  void aMachineSignsAlthoughItsClusterPortIsTaken() throws IOException {
    form(NetworkId.DEVNET, 2);
    int taken = setting(first, ClusterKeys.PORT);
    network.start(peer, Map.of("ADN_ADMIN_PORT", String.valueOf(taken)));
    await("the peer", () -> peer.status().isPresent());
    network.start(first);

    await("blocks", () -> peer.newestHeight() > 3);
    network.start(second);
    awaitStates(second, "unknown", "ready");
  }

  @Test
  void thePrintedCommandListsAReplacedMachine() throws IOException {
    form(NetworkId.DEVNET, 3);
    Path out = directory.resolve("new");
    String printed =
        assertExit(
                ExitCode.DONE, first, "cluster add v2c --replace --listen 10.0.0.4:1 --out %s", out)
            .out();
    String command =
        printed.substring(printed.indexOf("cluster add")).lines().findFirst().orElseThrow();

    assertThat(cli.type(command.replace("DIR", "%s"), second.home()).exitCode()).isZero();

    assertThat(setting(second, ClusterKeys.ADDRESSES))
        .isEqualTo(setting(first, ClusterKeys.ADDRESSES));
  }

  @Test
  void allHomesGetTheSameListAndMistakesChangeNothing() throws IOException {
    form(NetworkId.DEVNET, 3);
    List<MachineAddress> all = setting(first, ClusterKeys.ADDRESSES);
    for (LiveMember machine : cluster.machines()) {
      assertThat(setting(machine, ClusterKeys.ADDRESSES)).hasSize(3).isEqualTo(all);
      assertThat(keysOfPeers(machine))
          .containsExactlyInAnyOrderElementsOf(
              all.stream()
                  .filter(one -> !one.name().equals(machine.name()))
                  .map(MachineAddress::nodeKey)
                  .toList());
    }
    Path out = directory.resolve("refused");
    for (String arguments :
        List.of(
            "m4 --listen 10.0.0.4:1",
            "v2b --listen 10.0.0.4:1",
            "v2 --replace --listen 10.0.0.4:1",
            "v2b --replace --listen 0.0.0.0:1",
            "v2b --replace --listen 127.0.0.1:1",
            "a,b --listen 10.0.0.4:1")) {
      assertExit(ExitCode.USAGE, first, "cluster add " + arguments + " --out %s", out);
    }
    for (String command :
        List.of(
            "leave v2",
            "init --machine other --listen 10.0.0.4:1",
            "init --machine v2 --no-tls --database 127.0.0.1:1",
            "seat release --yes",
            "recover --yes")) {
      assertExit(ExitCode.USAGE, first, "cluster " + command);
    }
    assertThat(out).doesNotExist();
    assertThat(setting(first, ClusterKeys.ADDRESSES)).isEqualTo(all);

    assertExit(ExitCode.DONE, first, "cluster leave v2c");
    assertThat(keysOfPeers(first)).containsExactly(all.get(1).nodeKey());
    assertExit(ExitCode.DONE, first, "cluster leave");
    assertThat(keysOfPeers(first)).isEmpty();
    assertExit(ExitCode.DONE, first, "start --check");

    assertExit(ExitCode.USAGE, peer, "cluster init --machine v2 --listen 10.0.0.4:1");
    EditedConfig.write(
        new HomeLayout(peer.home()),
        Map.of(
            ClusterKeys.MACHINE.key(),
            "v2",
            ClusterKeys.ADDRESSES.key(),
            all.getFirst().toString()));
    assertExit(ExitCode.USAGE, peer, "start --check");
    assertThat(assertExit(ExitCode.USAGE, peer, "start").err()).hasLineCount(1);
  }

  @Test
  void theCheckOfAStartFailsWithTheNodeKeyOfAnotherMachine() throws IOException {
    form(NetworkId.DEVNET, 2);
    assertExit(ExitCode.DONE, first, "start --check");

    EditedConfig.write(
        new HomeLayout(first.home()), Map.of(ClusterKeys.MACHINE.key(), second.name()));

    assertExit(ExitCode.USAGE, first, "start --check");
  }

  @Test
  @Tag("full")
  @NotInMainnetBuild
  void theClusterReachesMainnetAndReplacesAMachineThere() throws IOException {
    form(NetworkId.TESTNET, 2);
    List<LiveMember> all = List.of(first, second, peer);
    all.forEach(network::start);
    awaitStates(first, "ready", "ready");
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, List.of(peer, first), TIMING.inheritingOptions());
    upgrade.vote(first, "yes");
    cluster
        .signer()
        .run("approve", cluster.signer().run("approvals").at("/requests/0/id").asString(), "--yes");
    upgrade.approve(all);
    for (LiveMember member : all) {
      await(
          "the handover", () -> network.exitCode(member).equals(Optional.of(ExitCode.OTHER_BUILD)));
      startOnMainnet(member);
    }
    awaitStates(first, "ready", "ready");

    network.kill(second);
    network.start(
        second.name(),
        Launch.ofBuiltJar()
            .adn(
                Terminal.words("start --archive --home %s", second.home().resolve("archive")),
                false));
    await("the archive", () -> second.status().isPresent());
    assertThat(second.status().orElseThrow().cluster()).isEmpty();
    network.kill(second);

    Directories.delete(second.home());
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    String node = LiveCluster.add(machines, second.name(), "--replace");
    network.kill(LiveMember.of("v2-signer", cluster.signer().directory(), 1, 1, ""));
    new LiveCluster(
            network,
            machines,
            cluster.signer(),
            Terminal.words("%s --node %s", cluster.serve(), node))
        .startSigner();
    startOnMainnet(machines.getLast());
    awaitStates(machines.getLast(), "unknown", "ready");
    network.kill(first);
    long height = peer.newestHeight();
    await("blocks of the new machine", () -> peer.newestHeight() > height + 3);
    startOnMainnet(first);
    awaitStates(first, "ready", "ready");
  }

  private void form(NetworkId id, int machines) throws IOException {
    cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    network = LiveNetwork.found(directory, id, 2, List.of(), TIMING.options(id));
    cluster = LiveCluster.form(network, network.members().getLast(), machines);
    peer = network.members().getFirst();
    first = cluster.machine(0);
    second = cluster.machine(1);
  }

  private void startOnMainnet(LiveMember member) {
    network.start(
        member.name(),
        new OtherBuilds(Path.of("adn"), "")
            .mainnetCommand("start", "--home", member.home().toString()));
  }

  private Terminal.Outcome assertExit(int code, LiveMember at, String line, Object... values) {
    Terminal.Outcome outcome = cli.type("%s --home %s", Terminal.words(line, values), at.home());
    assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(code);
    return outcome;
  }

  private static void awaitStates(LiveMember at, String... states) {
    await(
        List.of(states) + " at " + at.name(),
        () ->
            at.ask("/v1/cluster")
                .filter(json -> json.findValuesAsString("state").equals(List.of(states)))
                .isPresent());
  }

  private static boolean hasLostRedundancy(LiveMember at) {
    return at.status().orElseThrow().conditions().stream()
        .anyMatch(one -> one.code().equals(ConditionCode.REDUNDANCY_LOST.label()));
  }

  private static <T> T setting(LiveMember of, Setting<T> key) {
    return ConfigLoader.readOneOrDefault(new HomeLayout(of.home()), Map.of(), key);
  }

  private static List<PublicKey> keysOfPeers(LiveMember of) {
    return setting(of, ConfigKeys.P2P_PEERS).stream()
        .flatMap(one -> one.nodeKey().stream())
        .toList();
  }
}
