package org.alphadelta.chaos.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.MachineAddress;

/** Creates the homes of a validator that runs on several machines. All methods block. */
public final class Cluster {
  private final RunContext run;
  private final List<NodeHome> machines;
  private final ClusterPorts ports;

  /** Empty if the signers are built in. */
  private final Optional<SignerHost> signer;

  Cluster(
      RunContext run, List<NodeHome> machines, ClusterPorts ports, Optional<SignerHost> signer) {
    this.run = run;
    this.machines = machines;
    this.ports = ports;
    this.signer = signer;
  }

  /** Turns the first machine, which has not started yet, into a cluster. */
  void initAndAddMachines(Optional<ClusterEtcd> etcd) {
    NodeHome first = machines.getFirst();
    terminal(first)
        .adn(
            "cluster init --home %s --machine %s --listen %s %s",
            first.path(),
            first.name(),
            ports.address(first),
            signer.isPresent() ? List.of() : etcd.orElseThrow().option());
    for (int i = 1; i < machines.size(); i++) {
      addMachine(machines.get(i), machines.subList(0, i), List.of());
    }
    signer.ifPresent(host -> etcd.ifPresent(host::addOtherSigners));
    leadThroughRelays();
  }

  /**
   * Gives the first machine a new home with a new node key. Its siblings know it after a restart.
   */
  public void replaceFirstMachine() {
    addMachine(machines.getFirst(), machines.subList(1, machines.size()), List.of("--replace"));
    leadThroughRelays();
  }

  private void addMachine(NodeHome machine, List<NodeHome> siblings, List<String> options) {
    List<String> settings = new ArrayList<>(run.homes().advertisedSettings(machine.name()));
    settings.addAll(
        List.of(
            "adn.p2p.host=127.0.0.1",
            "adn.p2p.port=" + machine.member().p2pPort(),
            "adn.rest.port=" + machine.member().restPort()));
    signer.ifPresent(
        host ->
            settings.addAll(List.of("adn.signer.host=127.0.0.1", host.formatPortSetting(machine))));
    List<String> add =
        Terminal.words("cluster add %s --listen %s", machine.name(), ports.address(machine));
    NodeHome from = siblings.getFirst();
    String peer =
        terminal(from)
            .adn(
                "%s --home %s --out %s %s %s",
                add,
                from.path(),
                machine.path(),
                options,
                settings.stream().flatMap(one -> Stream.of("--set", one)).toList())
            .path("peer")
            .asString("");
    siblings.stream()
        .skip(1)
        .forEach(other -> terminal(other).adn("%s --home %s --peer %s", add, other.path(), peer));
  }

  /** The commands list the machines' own ports, where no fault would reach their traffic. */
  private void leadThroughRelays() {
    if (run.scenario().deployment().relays() || ports.hasRelays()) {
      machines.forEach(this::listMachines);
    }
  }

  /** Writes the present node keys and addresses of all machines into one home. */
  public void listMachines(NodeHome machine) {
    List<String> addresses =
        machines.stream()
            .map(
                one ->
                    new MachineAddress(one.name(), one.readNodeKey(), ports.advertisedAddress(one))
                        .toString())
            .toList();
    run.terminal()
        .configure(machine.path(), List.of("adn.cluster.addresses=" + Json.toTree(addresses)));
    run.homes().configurePeers(machine, run.homes().peers(machine.name()));
  }

  /** Makes the next key at the first machine, and gives it to the others. */
  public void addKeyToBuiltInSigners() {
    SignerHost.addKeyFile(
        terminal(machines.getFirst()),
        machines.stream().map(one -> one.layout().builtInSigner()).toList());
  }

  private Terminal terminal(NodeHome machine) {
    return run.terminal().withBuildFor(machine.requiredBuildNetwork());
  }
}
