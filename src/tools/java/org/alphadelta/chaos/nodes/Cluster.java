package org.alphadelta.chaos.nodes;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.harness.ClusterDatabase;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SimulatedDatabase;
import org.alphadelta.harness.SimulatedDatabase.Fate;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.harness.SmallDisk;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.api.json.NodeApi.SeatJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.cluster.PositionText;

/**
 * The machines and the PostgreSQL server of one clustered validator. It follows
 * docs/tasks/run-a-clustered-validator.md. All methods block.
 */
public final class Cluster implements AutoCloseable {

  /** How long a late write takes. Another machine may have the seat by then. */
  private static final Duration LATE = Duration.ofSeconds(20);

  private static final String SEAT =
      "SELECT holder, adn.seat_connected(epoch)::int, (doubt <> '')::int, trusted, (SELECT coalesce(string_agg(name || '=' || position, ' ' ORDER BY name), '') FROM adn.file) FROM adn.seat WHERE halted = ''";
  private static final String RECOVERING =
      "SELECT 1 FROM adn.seat WHERE halted = '' AND (doubt <> '' OR server <> adn.server_id())";
  private static final String JOURNAL =
      "SELECT coalesce(string_agg(encode(event_payload, 'hex'), ' ' ORDER BY persistence_id, sequence_number), '') FROM adn.event_journal";
  private static final Pattern SIGNING_STATE =
      Pattern.compile("signing/(\\w+)-\\w+\\.state=(\\S+)");

  /** The ways in which a database returns to its past. */
  enum Copy implements Labeled {
    DUMP,
    SNAPSHOT,
    DISK,
    PROMOTION
  }

  private final RunContext run;
  private final List<NodeHome> machines;
  private final Optional<SignerHost> signer;
  private final JournalClaims journal;
  private final ClusterPorts ports;
  private final List<Relay> toDatabase = new ArrayList<>();

  private volatile ClusterDatabase database;

  private Optional<ClusterDatabase> standby = Optional.empty();
  private Optional<ClusterDatabase> secondPrimary = Optional.empty();
  private final Map<NodeHome, PgBouncer> poolers = new LinkedHashMap<>();
  private volatile Optional<Process> secondStart = Optional.empty();
  private boolean isDown;
  private int restores;
  private Optional<SmallDisk> disk = Optional.empty();

  Cluster(RunContext run, List<NodeHome> machines, ClusterPorts ports, Optional<SignerHost> signer)
      throws IOException {
    this.run = run;
    this.machines = machines;
    this.signer = signer;
    this.journal = new JournalClaims(run, machines.getFirst());
    this.database = ClusterDatabase.start();
    this.ports = ports;
    if (needsRelays(fault -> fault.has(Trait.REROUTES) || fault.has(Trait.LOSES_COMMITS))) {
      machines.forEach(machine -> toDatabase.add(Relay.to(databasePort(machine))));
    }
  }

  private boolean needsRelays(Predicate<HostFault> kind) {
    return hasFaultRule(kind)
        || run.scenario().operations().stream()
            .anyMatch(
                one -> HostFault.of(one).filter(kind).isPresent() && one.node().equals(name()));
  }

  /** Returns whether a rule has such a fault for this cluster. */
  private boolean hasFaultRule(Predicate<HostFault> kind) {
    return run.scenario().faults().stream()
        .anyMatch(
            rule ->
                HostFault.of(rule).filter(kind).isPresent()
                    && rule.node().map(run.scenario()::nodeOf).equals(Optional.of(name())));
  }

  private String name() {
    return machines.getFirst().name();
  }

  /** Returns the port of the present database server for a machine. */
  private int databasePort(NodeHome machine) {
    return database.port(machine.name());
  }

  /** Turns the first machine, which has not started yet, into a cluster. */
  void initAndAddMachines() {
    if (run.installations().launcher(name()).isPresent()) {
      ((Postgres) database).dropSchema();
      migrateSchema();
    }
    NodeHome first = machines.getFirst();
    run.terminal()
        .configure(
            first.path(),
            List.of("adn.cluster.machines=" + machines.size(), ports.advertisedPortSetting(first)));
    run.terminal()
        .withBuildFor(first.requiredBuildNetwork())
        .adn(
            "cluster init --home %s --machine %s --no-tls --database %s --listen %s",
            first.path(), first.name(), databaseAddress(first), ports.address(first));
    machines.stream().skip(1).forEach(machine -> addMachine(machine, first).orThrow());
  }

  /** Gives the database the schema of the first machine's release. */
  public void migrateSchema() {
    run.terminal(name())
        .adn("cluster schema --no-tls --database %s", "127.0.0.1:" + database.port());
  }

  /** Returns the validator's journal and files as the database has them. */
  public String readJournalAndFiles() {
    return database.query(JOURNAL)
        + database.query(
            "SELECT name, size, position, last FROM adn.file ORDER BY 1; TABLE adn.block ORDER BY 1, 2");
  }

  /** Creates a machine's home from that of another one. */
  public Terminal.Outcome addMachine(NodeHome machine, NodeHome from) {
    List<String> settings = new ArrayList<>(run.homes().advertisedSettings(machine.name()));
    settings.add("adn.p2p.port=" + machine.member().p2pPort());
    settings.add("adn.rest.port=" + machine.member().restPort());
    if (run.scenario().deployment().relays()
        || run.scenario().deployment().sentries().containsKey(name())) {
      // The default would include the other machine, past its relay.
      settings.add("adn.p2p.peers=" + String.join(",", run.homes().peers(machine.name())));
    }
    settings.addAll(
        List.of(
            "adn.cluster.database.servers=" + databaseAddress(machine),
            ports.advertisedPortSetting(machine)));
    signer.ifPresent(
        host ->
            settings.addAll(List.of("adn.signer.host=127.0.0.1", host.formatPortSetting(machine))));
    return run.terminal()
        .withBuildFor(from.requiredBuildNetwork())
        .type(
            "cluster add %s --home %s --out %s --listen %s %s",
            machine.name(),
            from.path(),
            machine.path(),
            ports.address(machine),
            settings.stream().flatMap(one -> Stream.of("--set", one)).toList());
  }

  synchronized void restartDatabase() {
    database.restart();
  }

  synchronized void killDatabase() {
    isDown = true;
    database.kill();
  }

  synchronized void startDatabase() {
    database.startServer();
    isDown = false;
  }

  synchronized void saveDatabase(Copy copy) {
    switch (copy) {
      case DUMP -> database.saveDump();
      case SNAPSHOT -> database.saveBaseBackup();
      case DISK -> database.crashAndSnapshotDisk();
      case PROMOTION -> {
        try (Relay replication = Relay.to(database.port())) {
          standby = Optional.of(database.startStandby(replication.port()));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  /** Returns to the saved copy. A promotion first kills the old server for good. */
  synchronized void restoreDatabase(Copy copy) {
    recordJournal();
    switch (copy) {
      case DUMP -> database.restoreDump();
      case SNAPSHOT, DISK -> database.restore();
      case PROMOTION -> {
        database.close();
        database = standby.orElseThrow();
        standby = Optional.empty();
        database.promote();
        machines.forEach(one -> databaseRelay(one).redirect(databasePort(one)));
      }
    }
    restores++;
  }

  /**
   * Reads the seat, unless the server is down or the validator has left it. That takes no simulated
   * time.
   */
  synchronized Optional<Event.SeatRead> readSeat() {
    List<String> row = Splitter.on('|').splitToList(isDown ? "" : database.query(SEAT).strip());
    if (row.size() == 1) {
      return Optional.empty();
    }
    return Optional.of(
        new Event.SeatRead(
            name(),
            row.get(1).equals("1") ? Optional.of(row.get(0)) : Optional.empty(),
            row.get(2).equals("1"),
            Long.parseLong(row.get(3)),
            restores,
            SIGNING_STATE
                .matcher(row.get(4))
                .results()
                .flatMap(
                    file ->
                        run
                            .homes()
                            .findChain(Hash.ofHex(file.group(1)))
                            .map(
                                chain ->
                                    new Event.SeatRead.Watermark(
                                        chain, PositionText.parse(file.group(2))))
                            .stream())
                .toList()));
  }

  /** Records the shared journal of a simulated cluster, unless the server is down. */
  public synchronized void recordJournal() {
    if (Simulation.isActive() && !isDown) {
      List<JournalRecord> records =
          Splitter.on(' ')
              .omitEmptyStrings()
              .splitToStream(database.query(JOURNAL).strip())
              .map(
                  hex ->
                      JournalRecord.CODEC.decode(Bytes.of(HexFormat.of().parseHex(hex))).orThrow())
              .toList();
      run.loop().execute(() -> journal.recordNewClaims(records, /* shared= */ true));
    }
  }

  /** Makes the database reachable again, for a run that has ended in the middle of a fault. */
  synchronized void startDatabaseAndHealLinks() {
    if (isDown) {
      startDatabase();
    }
    toDatabase.forEach(Relay::heal);
  }

  /** Returns whether a timed fault has left the database unchecked, or signing paused. */
  synchronized boolean isRecovering() {
    return hasFaultRule(fault -> fault.has(Trait.SERVER))
        && !isDown
        && !database.query(RECOVERING).isBlank();
  }

  /** Spoils one of a machine's next writes under the seat, and returns how to call that off. */
  Runnable armWriteFailure(NodeHome machine, String outcome, int spared, Runnable struck) {
    Fate fate =
        switch (outcome) {
          case "lost" -> new Fate(Mishap.LOST_REQUEST, Duration.ZERO);
          case "unanswered" -> new Fate(Mishap.LOST_ANSWER, Duration.ZERO);
          default -> new Fate(Mishap.LATE_REQUEST, LATE);
        };
    AtomicInteger left = new AtomicInteger(spared);
    return ((SimulatedDatabase) database)
        .addFault(
            request -> {
              if (request.machine().equals(machine.name())
                  && request.hasSeat()
                  && request.commits()
                  && left.getAndDecrement() == 0) {
                struck.run();
                return Optional.of(fate);
              }
              return Optional.empty();
            });
  }

  /** Tells the simulated server nothing of the end of a machine's connections. */
  void hideDisconnectsFromDatabase(String machine) {
    ((SimulatedDatabase) database).hideDisconnectsOf(machine);
  }

  /** Leads a machine to a promoted copy of the database, or back to the first primary. */
  synchronized void setRoutedToSecondPrimary(NodeHome machine, boolean split) {
    secondPrimary.ifPresent(ClusterDatabase::close);
    try {
      secondPrimary =
          split ? Optional.of(database.startStandby(database.port())) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    secondPrimary.ifPresent(ClusterDatabase::promote);
    databaseRelay(machine)
        .redirect(secondPrimary.map(ClusterDatabase::port).orElseGet(() -> databasePort(machine)));
  }

  /** Leads a machine through PgBouncer, or straight to the database again. */
  synchronized void setPooled(NodeHome machine, boolean pooled) {
    if (pooled) {
      try {
        PgBouncer pooler = PgBouncer.startInFrontOf(database.port());
        poolers.put(machine, pooler);
        databaseRelay(machine).redirect(pooler.port());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    } else {
      databaseRelay(machine).redirect(databasePort(machine));
      Objects.requireNonNull(poolers.remove(machine)).close();
    }
  }

  /** Copies the home of a machine, which must be frozen meanwhile. */
  void copyHome(NodeHome machine) {
    Path copy = machine.siblingPath("again");
    run.terminal().shell("rm -rf %s; cp -a %s %s", copy, machine.path(), copy);
  }

  /** Starts the result of {@link #copyHome} on other ports. */
  void startCopiedHome(NodeHome machine) {
    Path copy = machine.siblingPath("again");
    run.terminal()
        .configure(
            copy,
            Stream.of("p2p.", "rest.", "signer.", "cluster.", "cluster.advertised-")
                .map(
                    key ->
                        "adn."
                            + key
                            + "port="
                            + Ports.free(1, machine.member().p2pPort()).getFirst())
                .toList());
    String name = copyName(machine);
    secondStart =
        Optional.of(
            run.terminal()
                .withBuildFor(machine.requiredBuildNetwork())
                .start(run.processes(), name, run.logFile(name), "start --home %s", copy));
  }

  public static String copyName(NodeHome machine) {
    return machine.name() + "-again";
  }

  /** Returns the process of the last {@link #startCopiedHome}. */
  public Optional<Process> copiedHomeProcess() {
    return secondStart;
  }

  /** Returns the clock of a machine, which it obeys if it was started with that environment. */
  public static SettableClock clock(NodeHome machine) {
    return SettableClock.at(machine.siblingPath("clock")).orElseThrow();
  }

  void cutDatabase(NodeHome machine, boolean cut) {
    if (cut) {
      databaseRelay(machine).holdAllTraffic();
    } else {
      databaseRelay(machine).heal();
    }
  }

  public ClusterDatabase database() {
    return database;
  }

  private Relay databaseRelay(NodeHome machine) {
    return toDatabase.get(machines.indexOf(machine));
  }

  /**
   * Moves a stopped machine's home to a small disk, until {@link #unmountSmallDisk} or the end of
   * the run.
   */
  public synchronized void mountSmallDisk(NodeHome machine) {
    run.terminal().configure(machine.path(), List.of("adn.disk.warn-below-mib=64"));
    disk = Optional.of(SmallDisk.mountAt(machine.path()));
  }

  synchronized void fillDisk() {
    disk.orElseThrow().fill();
  }

  public synchronized void unmountSmallDisk() {
    disk.ifPresent(SmallDisk::close);
    disk = Optional.empty();
  }

  private String databaseAddress(NodeHome machine) {
    return "127.0.0.1:"
        + (toDatabase.isEmpty() ? databasePort(machine) : databaseRelay(machine).port());
  }

  /**
   * Returns whether a machine reports that it has the seat, and runs its chains as the validator.
   */
  public static boolean holdsSeat(NodeHome machine) {
    return machine
        .member()
        .status()
        .filter(status -> status.validator().isPresent() && !status.chains().isEmpty())
        .flatMap(StatusJson::seat)
        .filter(SeatJson::held)
        .isPresent();
  }

  /** Returns the command of a process that owns the database from now on. */
  List<String> detachDatabaseToKeeperCommand() {
    return ((Postgres) database).detachToKeeperCommand();
  }

  @Override
  public void close() {
    toDatabase.forEach(Relay::close);

    poolers.values().forEach(PgBouncer::close);
    secondPrimary.ifPresent(ClusterDatabase::close);
    standby.ifPresent(ClusterDatabase::close);
    database.close();
    unmountSmallDisk();
  }
}
