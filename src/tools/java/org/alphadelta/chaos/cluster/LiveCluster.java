package org.alphadelta.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SmallDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A network of four real validators. The first validator is clustered: it runs on three machines
 * that share a PostgreSQL database. The other three validators form a quorum, so the chains
 * continue while the clustered validator is down.
 */
final class LiveCluster implements AutoCloseable {
  private static final int VALIDATORS = 4;
  private static final List<String> MACHINES = List.of("v1", "v1b", "v1c");

  /**
   * The address that every node advertises to its peers. Nothing listens there, so nodes can
   * connect only through their configured peer addresses, where the test can cut connections.
   */
  private static final String NOWHERE = "127.0.0.2";

  /** The number of blocks that a node may lag and still count as in sync. */
  private static final long BEHIND = 2;

  private final LiveNetwork network;
  private final List<LiveMachine> machines = new ArrayList<>();
  private Postgres database;

  private LiveCluster(LiveNetwork network, Postgres database) {
    this.network = network;
    this.database = database;
  }

  /**
   * Creates the home directories of all nodes and sets up the PostgreSQL database. Does not start
   * any node.
   */
  static LiveCluster found(ClusterPlan plan) throws IOException {
    LiveCluster cluster =
        new LiveCluster(
            LiveNetwork.found(plan.directory(), VALIDATORS, plan.blockIntervalMillis()),
            Postgres.start());
    try {
      cluster.setUp(plan.faults());
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void setUp(List<MachineFault> faults) throws IOException {
    for (LiveMember other : others()) {
      connect(other, others().stream().filter(o -> !o.equals(other)).map(LiveMember::p2pPort));
    }
    LiveMember first = network.members().getFirst();
    for (String name : MACHINES) {
      LiveMember member = name.equals(first.name()) ? first : copy(first, name);
      Relay toDatabase = Relay.to(database.port());
      List<Relay> toPeers = others().stream().map(o -> Relay.to(o.p2pPort())).toList();
      connect(member, toPeers.stream().map(Relay::port));
      set(member, "adn.cluster.machine", name);
      set(member, "adn.cluster.database.servers", "[\"127.0.0.1:" + toDatabase.port() + "\"]");
      set(member, "adn.cluster.database.tls", "false");
      set(member, "adn.disk.warn-below-mib", "64");
      Relay fromMachines = listen(member);
      if (member.equals(first)) {
        ProposedUpgrade.adn("cluster", "migrate", "--home", first.home());
      } else {
        Path key = Path.of("keys", "cluster.key");
        Files.copy(
            first.home().resolve(key),
            member.home().resolve(key),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
      Directories.copy(member.home(), spare(member));
      machines.add(
          new LiveMachine(
              member,
              toDatabase,
              toPeers,
              fromMachines,
              faults.contains(MachineFault.CLOCK)
                  ? SettableClock.at(network.directory().resolve(name + ".clock"))
                  : Optional.empty(),
              faults.contains(MachineFault.FULL_DISK)
                  ? Optional.of(SmallDisk.under(member.home()))
                  : Optional.empty()));
    }
  }

  /**
   * Gives a machine its own loopback address, and starts the TCP relay through which the
   * validator's other machines reach it. The distinct addresses let the test cut the connections of
   * one machine.
   */
  private Relay listen(LiveMember member) {
    String host = "127.0.1." + (machines.size() + 1);
    int port = Ports.free(1, 7 * member.p2pPort()).getFirst();
    Relay relay = Relay.to(host, port);
    set(member, "adn.cluster.host", host);
    set(member, "adn.cluster.port", String.valueOf(port));
    set(member, "adn.cluster.advertised-port", String.valueOf(relay.port()));
    return relay;
  }

  /**
   * Creates the home directory for an additional machine of the validator {@code first}, with the
   * same validator key.
   */
  private LiveMember copy(LiveMember first, String name) throws IOException {
    Path keys = first.home().resolve("keys");
    LiveMember made =
        network.newcomer(name, List.of("--passphrase-file", keys.resolve("passphrase").toString()));
    Files.copy(
        keys.resolve("validator.key"),
        made.home().resolve("keys").resolve("validator.key"),
        StandardCopyOption.REPLACE_EXISTING,
        StandardCopyOption.COPY_ATTRIBUTES);
    Path genesis = network.directory().resolve("genesis").resolve("genesis.pair");
    ProposedUpgrade.adn("genesis", "import", genesis, "--home", made.home());
    return LiveMember.of(name, made.home(), made.p2pPort(), made.restPort(), first.address());
  }

  /** Returns the path of the copy that was made of a machine's home before its first start. */
  static Path spare(LiveMember member) {
    return member.home().resolveSibling(member.name() + ".spare");
  }

  private static void connect(LiveMember member, Stream<Integer> ports) {
    String peers =
        ports.map(port -> "\"127.0.0.1:" + port + "\"").collect(Collectors.joining(", ", "[", "]"));
    set(member, "adn.p2p.peers", peers);
    set(member, "adn.p2p.advertised-host", NOWHERE);
  }

  /** Appends a setting to the configuration, where it overrides earlier lines. */
  static void set(LiveMember member, String key, String value) {
    try {
      Files.writeString(
          new HomeLayout(member.home()).config(),
          "\n" + key + " = " + value + "\n",
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  LiveNetwork network() {
    return network;
  }

  /** Returns the three validators that each run on a single machine. */
  List<LiveMember> others() {
    return network.members().subList(1, VALIDATORS);
  }

  List<LiveMember> nodes() {
    return Stream.concat(machines.stream().map(LiveMachine::member), others().stream()).toList();
  }

  void start() {
    others().forEach(network::start);
    machines.forEach(this::start);
  }

  void start(LiveMachine machine) {
    network.start(machine.member(), machine.environment());
  }

  /** Returns the machine that holds the seat (the right to sign), according to the database. */
  Optional<LiveMachine> holder() {
    String name = database.sql("adn", "-c", "SELECT holder FROM adn.seat");
    return machines.stream().filter(machine -> machine.name().equals(name)).findFirst();
  }

  List<LiveMachine> machines() {
    return List.copyOf(machines);
  }

  Postgres database() {
    return database;
  }

  /** Redirects all machines to another database server, as a failover would. */
  void useInstead(Postgres server) {
    Postgres before = database;
    database = server;
    machines.forEach(machine -> machine.toDatabase().redirect(server.port()));
    before.close();
  }

  /**
   * Returns the highest Alpha height among the three validators that each run on a single machine.
   */
  long height() {
    return others().stream().mapToLong(other -> other.height(ChainKind.ALPHA)).max().orElse(0);
  }

  /** Returns whether every node is running and in sync on both chains. */
  boolean isComplete() {
    for (ChainKind kind : ChainKind.values()) {
      List<Long> heights = nodes().stream().map(node -> node.height(kind)).toList();
      long highest = heights.stream().max(Long::compare).orElse(0L);
      if (heights.stream().anyMatch(height -> height < Math.max(1, highest - BEHIND))) {
        return false;
      }
    }
    return true;
  }

  /** Stops all nodes gracefully and keeps their homes. */
  void stop() {
    network.stop(nodes());
  }

  @Override
  public void close() {
    stop();
    network.close();
    machines.forEach(LiveMachine::close);
    machines.clear();
    database.close();
  }
}
