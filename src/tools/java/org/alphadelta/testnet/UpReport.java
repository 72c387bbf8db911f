package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.RecoveryPhrase;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;

/**
 * What {@code adn testnet up} prints.
 *
 * @param created whether the command has created the network, rather than continued it
 */
record UpReport(
    String directory,
    boolean created,
    PairJson genesis,
    List<String> copied,
    String console,
    String pins,
    List<NodeRow> nodes,
    Optional<LocalCluster> cluster,
    String phrase,
    List<AccountRow> accounts) {

  record NodeRow(String name, String url, String peer, String home) {}

  record AccountRow(String name, Address address, String keyFile) {}

  static UpReport of(
      MissionDirectory run,
      LocalNetwork local,
      boolean created,
      PairJson genesis,
      List<LiveMember> nodes) {
    return new UpReport(
        run.toString(),
        created,
        genesis,
        local.notes(),
        nodes.getFirst().node() + "/",
        run.genesis().resolve("pins.json").toString(),
        Json.mapList(
            nodes.stream()
                .sorted(Comparator.comparing(node -> LocalCluster.MACHINES.contains(node.name())))
                .toList(),
            node ->
                new NodeRow(
                    node.name(),
                    node.node().toString(),
                    "127.0.0.1:" + node.p2pPort(),
                    run.home(node.name()).toString())),
        local.cluster(),
        RecoveryPhrase.WELL_KNOWN,
        Json.mapList(
            local.accounts(),
            one ->
                new AccountRow(
                    one.name(),
                    new Address(genesis.network(), one.key()),
                    one.keyFile(run).toString())));
  }

  /** Returns the text. {@code directoryOption} completes the commands of {@code adn testnet}. */
  List<String> lines(String directoryOption) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "network  %s g%s %s, %s"
            .formatted(
                genesis.network(),
                genesis.generation(),
                genesis.alpha().brief(),
                created ? "new" : "continued"));
    copied.forEach(note -> lines.add("copied   " + note));
    lines.add("console  " + console);
    lines.add("pins     " + pins);
    nodes.forEach(
        node ->
            lines.add(
                "%-8s %s, peer %s, home %s"
                    .formatted(node.name(), node.url(), node.peer(), node.home())));
    lines.addAll(
        List.of(
            "",
            "Funded accounts. Everybody knows their keys, so use them nowhere else.",
            "phrase   " + phrase));
    accounts.forEach(
        one -> lines.add("%-8s %s  %s".formatted(one.name(), one.address(), one.keyFile())));
    lines.addAll(
        List.of(
            "",
            "pay      adn tx transfer --node %s --key %s --chain alpha --amount 100 --wait --to %s"
                .formatted(
                    nodes.getFirst().url(),
                    ShellWord.quote(accounts.getFirst().keyFile()),
                    accounts.get(1).address()),
            "observe  " + describeObserver(),
            "stop     adn testnet stop" + directoryOption));
    cluster.ifPresent(one -> lines.addAll(describeCluster(one, directoryOption)));
    return lines;
  }

  /** The mainnet build joins only with a pin file of mainnet. */
  private String describeObserver() {
    String init = "adn init --network %s --observer --pins %s --peer %s";
    NodeRow first = nodes.getFirst();
    return genesis.network() == NetworkId.MAINNET
        ? "adn genesis pin mainnet.json --node %s --pins %s && "
                .formatted(first.url(), ShellWord.quote(pins))
            + init.formatted(genesis.network(), "mainnet.json", first.peer())
        : init.formatted(genesis.network(), ShellWord.quote(pins), first.peer());
  }

  private List<String> describeCluster(LocalCluster one, String directoryOption) {
    String home = ShellWord.quote(nodes.getLast().home());
    return List.of(
        "",
        "The validator %s is a cluster of m1, m2 and m3. Each of these hosts also has an etcd member."
            .formatted(one.validator()),
        "check    adn cluster status --home " + home,
        "kill     adn testnet stop --kill m1 " + LocalCluster.etcdOf("m1") + directoryOption,
        "restart  adn testnet up" + directoryOption);
  }
}
