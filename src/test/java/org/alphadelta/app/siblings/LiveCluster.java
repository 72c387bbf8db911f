package org.alphadelta.app.siblings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SimulatedEtcd;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.ClusterCalls;
import org.alphadelta.signer.etcd.EtcdAccess;
import tools.jackson.databind.JsonNode;

/**
 * One validator of a {@link LiveNetwork} that runs on several machines through a remote signer.
 *
 * @param machines the validator's own home comes first
 * @param serve the arguments with which the signer runs
 */
public record LiveCluster(
    LiveNetwork network, List<LiveMember> machines, SignerSetup signer, List<String> serve) {

  /** Moves a stopped validator's key to a signer, adds machines, and starts only the signer. */
  public static LiveCluster form(LiveNetwork network, LiveMember first, int size)
      throws IOException {
    SignerSetup signer =
        new SignerSetup(
            network.directory().resolve(first.name() + "-signer"), OperatorCommands::json);
    String label = network.pair().network().toString();
    signer.run("init", "--network", label, "--from", first.home().toString(), "--yes");
    signer.configureNodeForSigner(first.home());
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    List<String> nodes = new ArrayList<>();
    nodes.add(
        run(first, "init --machine %s --listen %s", first.name(), freeAddress(first))
            .path("signer_node")
            .asString());
    for (int i = 1; i < size; i++) {
      nodes.add(add(machines, first.name() + (char) ('a' + i)));
    }

    LiveCluster cluster =
        new LiveCluster(
            network, machines, signer, signer.command("serve", "--node", String.join(",", nodes)));
    cluster.startSigner();
    return cluster;
  }

  /** Gives a stopped validator a simulated etcd and more machines, and returns all of them. */
  public static List<LiveMember> formWithBuiltInSigners(LiveMember first, Path etcd, int size)
      throws IOException {
    OperatorCommands.json(Terminal.words("cluster etcd --out %s e1=127.0.0.1", etcd));
    ClusterCalls.serveEtcd(
        EtcdAccess.read(etcd).endpoints().getFirst(), new SimulatedEtcd(1, (name, value) -> {}));
    return formOn(first, etcd, size);
  }

  /** Like {@link #formWithBuiltInSigners}, with the etcd whose settings are in this folder. */
  public static List<LiveMember> formOn(LiveMember first, Path etcd, int size) throws IOException {
    run(first, "init --machine m1 --listen %s --etcd %s", freeAddress(first), etcd);
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    while (machines.size() < size) {
      add(machines, "m" + (machines.size() + 1));
    }
    return machines;
  }

  /**
   * Creates a machine at the first of {@code machines}, tells the others, and appends it. Returns
   * its value for {@code adn signer serve --node}.
   */
  static String add(List<LiveMember> machines, String name, String... options) {
    LiveMember first = machines.getFirst();
    Path home = first.home().resolveSibling(name);
    List<Integer> ports = Ports.free(3, first.p2pPort());
    String listen = freeAddress(first);
    JsonNode added =
        run(
            first,
            "add %s --out %s --listen %s --set %s --set %s --set %s %s",
            name,
            home,
            listen,
            "adn.p2p.port=" + ports.get(0),
            "adn.rest.port=" + ports.get(1),
            "adn.signer.port=" + ports.get(2),
            List.of(options));
    for (LiveMember other : machines.subList(1, machines.size())) {
      run(other, "add %s --listen %s --peer %s", name, listen, added.path("peer").asString());
    }
    machines.add(LiveMember.of(name, home, ports.get(0), ports.get(1), first.address()));
    return added.path("signer_node").asString();
  }

  /** Runs a command of {@code adn cluster} on a machine's home. It must succeed. */
  static JsonNode run(LiveMember machine, String command, Object... values) {
    return OperatorCommands.json(
        Terminal.words("cluster %s --home %s", Terminal.words(command, values), machine.home()));
  }

  private static String freeAddress(LiveMember near) {
    return "127.0.0.1:" + Ports.free(1, near.p2pPort()).getFirst();
  }

  public LiveMember machine(int index) {
    return machines.get(index);
  }

  public void startSigner() {
    network.start(machine(0).name() + "-signer", Launch.ofBuiltJar().adn(serve, false));
  }
}
