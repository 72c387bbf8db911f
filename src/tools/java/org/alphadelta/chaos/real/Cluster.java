package org.alphadelta.chaos.real;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.NodeApi.SeatJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.Terminal;

/**
 * The machines and the PostgreSQL server of one clustered validator. It follows
 * docs/run-a-clustered-validator.md. All methods block.
 */
final class Cluster implements AutoCloseable {

  private final RunContext run;
  private final List<NodeHome> machines;
  private final Optional<SignerHost> signer;
  private final Postgres database;
  private final List<Integer> ports;

  Cluster(RunContext run, List<NodeHome> machines, Optional<SignerHost> signer) throws IOException {
    this.run = run;
    this.machines = machines;
    this.signer = signer;
    this.database = Postgres.start();
    this.ports = Ports.free(machines.size(), database.port());
  }

  /** Turns the first machine, which has not started yet, into a cluster. */
  void form() {
    NodeHome first = machines.getFirst();
    run.terminal().configure(first.path(), List.of("adn.cluster.machines=" + machines.size()));
    run.terminal()
        .on(first.build())
        .adn(
            "cluster init --home %s --machine %s --no-tls --database %s --listen %s",
            first.path(), first.name(), "127.0.0.1:" + database.port(), address(first));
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
    signer.ifPresent(host -> settings.add(host.port(machine)));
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
    database.kill();
    database.begin();
  }

  private String address(NodeHome machine) {
    return "127.0.0.1:" + ports.get(machines.indexOf(machine));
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
    database.close();
  }
}
