package org.alphadelta.testnet;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;

/**
 * Uses operator commands to set up the first validator of a test network so that it runs on three
 * machines with a shared database.
 */
record ClusterSetup(RunContext run, Hosts hosts, Postgres database) {
  static final String STEP = "cluster";
  static final int MACHINES = 3;

  /**
   * Sets up each machine of the clustered validator with {@code adn cluster init}, and returns the
   * machines in host order. The first machine reuses the validator's existing home directory.
   */
  List<Participant> machines(BootstrappedNetwork network) throws IOException {
    Participant first = network.of(network.validators().proposer());
    run.begin(
        STEP, first + " gets " + MACHINES + " machines (" + hosts + ") and a PostgreSQL database");
    List<Participant> machines = new ArrayList<>();
    for (int host = 0; host < MACHINES; host++) {
      Participant machine = host == 0 ? first : home(first, host);
      run.runner()
          .demand(
              STEP,
              "cluster",
              "init",
              "--home",
              machine.home().toString(),
              "--machine",
              machine.name(),
              "--database",
              hosts.address(0) + ":" + database.port(),
              "--no-tls",
              "--listen",
              hosts.address(host) + ":" + Ports.free(1, 7 * first.p2pPort()).getFirst());
      machines.add(machine);
    }
    return machines;
  }

  /**
   * Creates the home directory for an additional machine of the clustered validator. The machine
   * uses the same ports as {@code first}, on another IP address. Its only configured peers are the
   * validator's other machines, which supply the genesis and the addresses of the other validators.
   */
  private Participant home(Participant first, int host) throws IOException {
    String name = first.name() + (char) ('a' + host);
    Path keys = first.home().resolve("keys");
    String address = hosts.address(host);
    List<String> more =
        new ArrayList<>(
            List.of(
                "--passphrase-file",
                keys.resolve("passphrase").toString(),
                "--set",
                "adn.rest.host=" + address));
    IntStream.range(0, MACHINES)
        .filter(other -> other != host)
        .forEach(
            other -> more.addAll(List.of("--peer", hosts.address(other) + ":" + first.p2pPort())));
    Participant made =
        Bootstrap.home(
            run,
            first.network(),
            name,
            first.vote(),
            new InetSocketAddress(address, first.p2pPort()),
            first.restPort(),
            List.of(),
            more);
    Bootstrap.pin(run, made, run.directory().pins(0));
    run.command(
        STEP,
        List.of(
            "cp",
            "-p",
            keys.resolve("validator.key").toString(),
            keys.resolve("cluster.key").toString(),
            made.home().resolve("keys").toString()));
    return new Participant(
        name,
        first.network(),
        first.vote(),
        made.home(),
        first.p2pPort(),
        first.restPort(),
        first.address(),
        NodeHttpClient.at(URI.create("http://" + address + ":" + first.restPort())));
  }
}
