package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every machine has its own connection to every other, although it was told of few. */
@Simulated
class MachineLinksIT {
  @TempDir private Path directory;
  private final List<LiveMember> machines = new ArrayList<>();
  private final List<LiveMember> sentries = new ArrayList<>();
  private final Map<LiveMember, PublicKey> nodeKeys = new HashMap<>();

  @Test
  void twoClustersBehindSentriesKeepTheirLinks() throws IOException {
    twoClustersKeepTheirLinks(2);
  }

  @Tag("full")
  @ParameterizedTest(name = "{0} behind sentries")
  @ValueSource(ints = {0, 1})
  void twoClustersKeepTheirLinks(int hidden) throws IOException {
    LiveNetwork network = start(hidden);
    awaitAllLinks();
    LiveMember killed = machines.removeFirst();
    LiveMember frozen = machines.removeLast();
    Map<String, Long> before = links();

    network.kill(killed);
    network.simulated(frozen).pause(true);
    long height = machines.getFirst().newestHeight();
    await("blocks", () -> machines.getFirst().newestHeight() > height + 4);
    assertThat(links()).isEqualTo(before);

    network.start(killed);
    network.simulated(frozen).pause(false);
    machines.addAll(List.of(killed, frozen));
    awaitAllLinks();

    sentries.stream().filter(one -> one.name().endsWith("s1")).forEach(network::kill);
    long later = machines.getFirst().newestHeight();
    await("blocks", () -> machines.getFirst().newestHeight() > later + 2);
    awaitAllLinks();
  }

  @Test
  void theOnlyValidatorProposesATransferOfAMachineThatCannot() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, 1_000, List.of(Actors.v(1)));
    LiveCluster cluster = LiveCluster.form(network, network.members().getFirst(), 2);
    cluster.machines().forEach(network::start);
    LiveMember loser = cluster.machine(1);
    await("blocks", () -> loser.newestHeight() > 3);
    var alpha = new ChainProbe(cluster.machine(0).node(), network.pair().chain(ChainKind.ALPHA));
    network.simulated(loser).setSyncsHanging(file -> file.toString().contains("chains"));
    await("its lag", () -> alpha.height() > loser.newestHeight() + 2);

    var transfer =
        TestChains.sign(alpha.chain(), Actors.pair(1), 0, TestChains.pay(Actors.v(2), 1));
    loser
        .node()
        .post("/network/transaction/broadcast", "application/octet-stream", transfer.canonical());

    await("the transfer", () -> alpha.account(Actors.v(2)).value().isPresent());
  }

  private LiveNetwork start(int hidden) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 3, 2_000);
    LiveMember seed = network.members().getLast();
    set(seed, "peers", List.of(), this::asPeer);
    network.start(seed);
    for (int i = 0; i < 2; i++) {
      List<LiveMember> cluster = LiveCluster.form(network, network.members().get(i), 3).machines();
      List<LiveMember> own = new ArrayList<>();
      for (int n = 1; i < hidden && n <= 2; n++) {
        LiveMember sentry = network.newcomer("v" + (i + 1) + "s" + n, List.of("--observer"));
        set(sentry, "peers", List.of(seed), this::asPeer);
        set(sentry, "guarded-peers", cluster, one -> nodeKey(one).hex());
        HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), sentry.home());
        network.start(sentry);
        own.add(sentry);
      }
      for (LiveMember machine : cluster) {
        List<LiveMember> peers = new ArrayList<>(cluster);
        peers.remove(machine);
        if (own.isEmpty()) {
          peers.add(seed);
        }
        set(machine, "peers", peers, this::asPeer);
        set(machine, "sentries", own, this::asPeer);
        network.start(machine);
      }
      machines.addAll(cluster);
      sentries.addAll(own);
    }
    machines.add(1, seed);
    return network;
  }

  private void awaitAllLinks() {
    int all = machines.size() * (machines.size() - 1);
    Waiting.until(Duration.ofSeconds(20), Duration.ofMillis(500), () -> links().size() == all);
    assertThat(links()).hasSize(all);
  }

  /** Returns since when each machine has had each other as a peer with a validator key. */
  private Map<String, Long> links() {
    Map<String, Long> links = new TreeMap<>();
    for (LiveMember from : machines) {
      for (var peer :
          from.ask("/v1/node/peers", NodeApi.PeersJson.class)
              .map(NodeApi.PeersJson::peers)
              .orElse(List.of())) {
        machines.stream()
            .filter(
                to ->
                    nodeKey(to).equals(peer.nodeKey())
                        && peer.validator().isPresent()
                        && !peer.pairs().isEmpty())
            .forEach(to -> links.put(from.name() + " to " + to.name(), peer.sinceMillis()));
      }
    }
    return links;
  }

  private PublicKey nodeKey(LiveMember node) {
    return nodeKeys.computeIfAbsent(node, first -> first.nodeKeys().publicKey());
  }

  private String asPeer(LiveMember node) {
    return nodeKey(node).hex() + "@127.0.0.1:" + node.p2pPort();
  }

  private static void set(
      LiveMember node, String key, List<LiveMember> others, Function<LiveMember, String> text)
      throws IOException {
    List<String> quoted = others.stream().map(one -> '"' + text.apply(one) + '"').toList();
    Files.write(
        node.home().resolve("config/adn.conf"),
        List.of("adn.p2p." + key + " = " + quoted),
        StandardOpenOption.APPEND);
  }
}
