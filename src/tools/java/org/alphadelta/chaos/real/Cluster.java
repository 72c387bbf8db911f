package org.alphadelta.chaos.real;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.api.json.NodeApi.SeatJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SmallDisk;
import org.alphadelta.harness.Terminal;

/**
 * The machines and the PostgreSQL server of one clustered validator. It follows
 * docs/tasks/run-a-clustered-validator.md. All methods block.
 */
final class Cluster implements AutoCloseable {

  /** The faults that cut or redirect a machine's connections to the database. */
  private static final Set<ClusterFault> REROUTING =
      Set.of(
          ClusterFault.DATABASE_CUT,
          ClusterFault.FAILOVER,
          ClusterFault.HOLDER_AND_PRIMARY,
          ClusterFault.TWO_PRIMARIES,
          ClusterFault.POOLER);

  private final RunContext run;
  private final List<NodeHome> machines;
  private final Optional<SignerHost> signer;
  private final List<Integer> ports;
  private final List<Relay> toDatabase = new ArrayList<>();
  private final List<Relay> fromMachines = new ArrayList<>();
  private volatile Postgres database;
  private Optional<SmallDisk> disk = Optional.empty();

  Cluster(RunContext run, List<NodeHome> machines, Optional<SignerHost> signer) throws IOException {
    this.run = run;
    this.machines = machines;
    this.signer = signer;
    this.database = Postgres.start();
    this.ports = Ports.free(machines.size(), database.port());
    String node = machines.getFirst().name();
    for (int port : ports) {
      if (REROUTING.stream().anyMatch(fault -> fault.strikes(run.scenario(), node))) {
        toDatabase.add(Relay.to(database.port()));
      }
      if (ClusterFault.MACHINES_CUT.strikes(run.scenario(), node)) {
        // A relay tells the machines apart by their addresses.
        fromMachines.add(Relay.to("127.0.1." + (fromMachines.size() + 1), port));
      }
    }
  }

  /** Turns the first machine, which has not started yet, into a cluster. */
  void form() {
    NodeHome first = machines.getFirst();
    run.terminal()
        .configure(
            first.path(), List.of("adn.cluster.machines=" + machines.size(), advertised(first)));
    run.terminal()
        .on(first.build())
        .adn(
            "cluster init --home %s --machine %s --no-tls --database %s --listen %s",
            first.path(), first.name(), server(first), address(first));
    machines.stream().skip(1).forEach(machine -> add(machine, first).orThrow());
  }

  /** Creates a machine's home from that of another one. */
  synchronized Terminal.Outcome add(NodeHome machine, NodeHome from) {
    List<String> settings = new ArrayList<>(run.homes().advertised(machine.name()));
    settings.add("adn.p2p.port=" + machine.member().p2pPort());
    settings.add("adn.rest.port=" + machine.member().restPort());
    if (run.scenario().deployment().relays()) {
      // The default would include the other machine, past its relay.
      settings.add("adn.p2p.peers=" + String.join(",", run.homes().peers(machine.name())));
    }
    settings.addAll(
        List.of("adn.cluster.database.servers=" + server(machine), advertised(machine)));
    signer.ifPresent(
        host -> settings.addAll(List.of("adn.signer.host=127.0.0.1", host.port(machine))));
    return run.terminal()
        .on(from.build())
        .type(
            "cluster add %s --home %s --out %s --listen %s %s",
            machine.name(),
            from.path(),
            machine.path(),
            address(machine),
            settings.stream().flatMap(one -> Stream.of("--set", one)).toList());
  }

  synchronized void restartDatabase() {
    database.restart();
  }

  /** Kills the database server for good, and redirects all machines to its standby. */
  synchronized void promote(Postgres standby) {
    database.close();
    standby.promote();
    database = standby;
    toDatabase.forEach(relay -> relay.redirect(standby.port()));
  }

  Postgres database() {
    return database;
  }

  Relay toDatabase(NodeHome machine) {
    return toDatabase.get(machines.indexOf(machine));
  }

  Relay fromMachines(NodeHome machine) {
    return fromMachines.get(machines.indexOf(machine));
  }

  /**
   * Moves a stopped machine's home to a small disk, until {@link #unmount} or the end of the run.
   */
  synchronized SmallDisk mount(NodeHome machine) {
    run.terminal().configure(machine.path(), List.of("adn.disk.warn-below-mib=64"));
    disk = Optional.of(SmallDisk.under(machine.path()));
    return disk.get();
  }

  synchronized void unmount() {
    disk.ifPresent(SmallDisk::close);
    disk = Optional.empty();
  }

  private String server(NodeHome machine) {
    return "127.0.0.1:" + (toDatabase.isEmpty() ? database.port() : toDatabase(machine).port());
  }

  private String advertised(NodeHome machine) {
    return "adn.cluster.advertised-port="
        + (fromMachines.isEmpty() ? 0 : fromMachines(machine).port());
  }

  private String address(NodeHome machine) {
    String host = fromMachines.isEmpty() ? "127.0.0.1" : fromMachines(machine).host();
    return host + ":" + ports.get(machines.indexOf(machine));
  }

  /**
   * Returns whether a machine reports that it has the seat, and runs its chains as the validator.
   */
  static boolean holdsSeat(NodeHome machine) {
    return machine
        .member()
        .status()
        .filter(status -> status.validator().isPresent() && !status.chains().isEmpty())
        .flatMap(StatusJson::seat)
        .filter(SeatJson::held)
        .isPresent();
  }

  /** Returns the command of a process that owns the database from now on. */
  List<String> keeper() {
    return database.keeper();
  }

  @Override
  public void close() {
    toDatabase.forEach(Relay::close);
    fromMachines.forEach(Relay::close);
    database.close();
    unmount();
  }
}
