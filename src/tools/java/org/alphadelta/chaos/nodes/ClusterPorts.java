package org.alphadelta.chaos.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Relay;
import org.alphadelta.protocol.wire.ListenAddress;

/** The ports of one validator's Akka Cluster, behind relays if the scenario splits it. */
final class ClusterPorts implements AutoCloseable {
  private final List<NodeHome> machines;
  private final List<Integer> ports;
  private final List<Relay> relays = new ArrayList<>();

  /** Has a machine once for each fault that cuts it off. */
  private final List<NodeHome> isolated = new ArrayList<>();

  ClusterPorts(Scenario scenario, List<NodeHome> machines) {
    this.machines = machines;
    this.ports = Ports.free(machines.size(), machines.getFirst().member().p2pPort());
    if (Stream.concat(
            scenario.faults().stream().map(HostFault::of),
            scenario.operations().stream().map(HostFault::of))
        .anyMatch(Optional.of(HostFault.MACHINES_CUT)::equals)) {
      // A relay tells the machines apart by their addresses.
      ports.forEach(port -> relays.add(Relay.to("127.0.1." + (relays.size() + 1), port)));
    }
  }

  /** Returns the address at which a machine listens. */
  ListenAddress address(NodeHome machine) {
    return new ListenAddress(
        relays.isEmpty() ? "127.0.0.1" : relay(machine).host(),
        ports.get(machines.indexOf(machine)));
  }

  /** Returns the address at which the others dial a machine. */
  ListenAddress advertisedAddress(NodeHome machine) {
    return relays.isEmpty()
        ? address(machine)
        : new ListenAddress(relay(machine).host(), relay(machine).port());
  }

  boolean hasRelays() {
    return !relays.isEmpty();
  }

  void setCutOff(NodeHome machine, boolean cut) {
    if (cut) {
      isolated.add(machine);
    } else {
      isolated.remove(machine);
    }
    relays.forEach(Relay::heal);
    isolated.forEach(one -> relays.forEach(relay -> relay.holdTrafficFrom(relay(one).host())));
    isolated.forEach(one -> relay(one).holdAllTraffic());
  }

  private Relay relay(NodeHome machine) {
    return relays.get(machines.indexOf(machine));
  }

  @Override
  public void close() {
    relays.forEach(Relay::close);
  }
}
