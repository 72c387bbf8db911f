package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.SimulatedDatabase;
import org.alphadelta.harness.SimulatedDatabase.Fate;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.harness.SimulatedDatabase.Request;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scripts with whole simulated nodes, in which the validator v1 runs on the machines m1 and m2.
 * They are skipped where no PostgreSQL is installed. {@link SeededSeatBugsTest} tells their
 * assertions apart by their descriptions.
 */
abstract class OnSimulatedCluster {
  static final String SIGNS_AGAIN = "the validator signs again in time";
  static final int PATIENCE_SECONDS = 20;

  @TempDir Path directory;

  /** Runs on the new database, before any node. */
  String schemaChange = "";

  ChainTiming timing = ChainTiming.running(500);
  Supplier<List<String>> genesisOptions = () -> timing.options(NetworkId.DEVNET);
  SimulatedDatabase database;
  LiveNetwork network;
  LiveMember m1;
  LiveMember m2;

  @BeforeAll
  static void requirePostgres() {
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
  }

  /** Starts a network, and returns when m1 signs and m2 is ready to take over. */
  void start(int validators, String... settings) throws IOException {
    database = SimulatedDatabase.start();
    database.query(schemaChange);
    network = LiveNetwork.found(directory, validators, List.of(), genesisOptions.get());
    m1 = network.members().getFirst();
    m2 = addMachine(m1, directory.resolve("v1b"), database::port);
    for (LiveMember machine : List.of(m1, m2)) {
      Files.write(
          new HomeLayout(machine.home()).config(), List.of(settings), StandardOpenOption.APPEND);
    }
    network.members().forEach(network::start);
    await("both chains start", () -> m1.height(ChainKind.DELTA) > 0);
    network.start(m2);
    await("m2 follows", () -> m2.height(ChainKind.DELTA) > 0);
    awaitReadyStandby();
  }

  /** Turns a stopped validator into the machine m1 of a cluster, and returns its machine m2. */
  static LiveMember addMachine(LiveMember m1, Path home, ToIntFunction<String> databasePort) {
    List<Integer> ports = Ports.free(4, 0);
    adn(
        m1,
        "cluster init --machine m1 --machines 2 --no-tls --database %s --listen %s",
        "127.0.0.1:" + databasePort.applyAsInt("m1"),
        "127.0.0.1:" + ports.get(0));
    adn(
        m1,
        "cluster add m2 --out %s --listen %s --set %s --set %s --set %s",
        home,
        "127.0.0.1:" + ports.get(1),
        "adn.p2p.port=" + ports.get(2),
        "adn.rest.port=" + ports.get(3),
        "adn.cluster.database.servers=127.0.0.1:" + databasePort.applyAsInt("m2"));
    return LiveMember.in(home);
  }

  static JsonNode adn(LiveMember machine, String line, Object... values) {
    return OperatorCommands.json(
        Terminal.words("%s --home %s", Terminal.words(line, values), machine.home()));
  }

  LiveMember holder() {
    return database.query("SELECT holder FROM adn.seat").equals("m1") ? m1 : m2;
  }

  /** Returns the positions of the last signatures in the database. */
  String signed() {
    return database.query("SELECT position FROM adn.file WHERE position <> '' ORDER BY name");
  }

  void awaitReadyStandby() {
    String ready = "SELECT bool_and(trouble = '' AND joined) FROM adn.machine";
    pass(1_000);
    await("the standby is ready", () -> database.query(ready).equals("t"));
  }

  /**
   * Waits for signatures three heights above the last, which no write that is underway can explain.
   */
  void awaitSigning(int seconds) {
    LongSupplier height =
        () -> PositionText.parse(database.query("SELECT max(position) FROM adn.file")).height();
    long goal = height.getAsLong() + 3;
    await(SIGNS_AGAIN, seconds, () -> height.getAsLong() >= goal);
  }

  static void await(String promise, BooleanSupplier condition) {
    await(promise, PATIENCE_SECONDS, condition);
  }

  static void await(String promise, int seconds, BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofSeconds(seconds), Duration.ofMillis(200), condition))
        .as(promise)
        .isTrue();
  }

  /** Lets virtual time pass. */
  static void pass(long millis) {
    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(millis));
  }

  void freeze(LiveMember machine, boolean frozen) {
    network.simulated(machine).pause(frozen);
  }

  /** Disturbs these requests to the database, until the result is run. */
  Runnable disturb(Mishap mishap, long millis, Predicate<Request> which) {
    return database.addFault(
        request ->
            which.test(request)
                ? Optional.of(new Fate(mishap, Duration.ofMillis(millis)))
                : Optional.empty());
  }
}
