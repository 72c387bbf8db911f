package org.alphadelta.chaos.nodes;

import java.util.List;
import org.alphadelta.node.api.json.Json;

/**
 * Creates the homes of a validator whose machines all run through one signer. All methods block.
 */
public final class ActiveCluster {
  private final RunContext run;
  private final List<NodeHome> machines;
  private final ClusterPorts ports;
  private final SignerHost signer;

  ActiveCluster(RunContext run, List<NodeHome> machines, ClusterPorts ports, SignerHost signer) {
    this.run = run;
    this.machines = machines;
    this.ports = ports;
    this.signer = signer;
  }

  /** Turns the first machine, which has not started yet, into a cluster. */
  void initAndAddMachines() {
    for (NodeHome machine : machines.subList(1, machines.size())) {
      run.homes()
          .runAdnInit(
              machine.name(),
              run.scenario().deployment().startsAs(),
              List.of(
                  "--signer",
                  signer.readLinkKey(),
                  "--validator-key",
                  machine.node().key().hex(),
                  "--set",
                  "adn.signer.host=127.0.0.1",
                  "--set",
                  signer.formatPortSetting(machine)));
      run.homes().installPinsAndGenesis(machine);
    }
    machines.forEach(this::configure);
  }

  public void configure(NodeHome machine) {
    run.terminal()
        .configure(
            machine.path(),
            List.of(
                "adn.cluster.machine=" + machine.name(),
                "adn.cluster.host=" + ports.address(machine).host(),
                "adn.cluster.port=" + ports.address(machine).port(),
                ports.advertisedPortSetting(machine),
                "adn.cluster.addresses="
                    + Json.toTree(
                        machines.stream()
                            .map(one -> ports.advertisedAddress(one).toString())
                            .toList())));
  }
}
