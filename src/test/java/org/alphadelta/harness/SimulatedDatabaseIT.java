package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import org.alphadelta.harness.SimulatedDatabase.Fate;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;

@Simulated
class SimulatedDatabaseIT {
  private static final String WRITE = "INSERT INTO decided VALUES ('alpha', 1, '\\x00ff')";
  private static final String CLAIM = "UPDATE seat SET epoch = epoch + 1";

  private SimulatedDatabase server;
  private Connection holder;
  private Connection standby;

  @BeforeEach
  void takeSeat() throws SQLException {
    assumeTrue(Postgres.programs().isPresent(), "PostgreSQL is not installed");
    server = SimulatedDatabase.start();
    holder = connect("m1", "adn seat 1");
    standby = connect("m2", "adn");
    run(holder, CLAIM + ", timeline = server_timeline(), server = server_id()");
  }

  private Connection connect(String machine, String application) throws SQLException {
    Properties login = new Properties();
    login.setProperty("ApplicationName", application);
    login.setProperty(
        "options", "-c adn.seat=1: -c lock_timeout=2s -c idle_in_transaction_session_timeout=3s");
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:"
            + server.port(machine)
            + "/adn?user=adn&sslmode=disable&socketTimeout=5",
        login);
  }

  private static void run(Connection session, String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void assertFails(Connection session, String sql, String state) {
    assertThatThrownBy(() -> run(session, sql))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).matches(state));
  }

  private String blocks() {
    return server.query("SELECT count(*) FROM adn.decided");
  }

  @ParameterizedTest
  @CsvSource({
    "LOST_REQUEST, SELECT 1, 0, 0",
    "LOST_ANSWER, SELECT 1, 1, 1",
    "LATE_ANSWER, SELECT 1, 1, 1",
    "LATE_REQUEST, SELECT 1, 0, 1",
    "LATE_REQUEST, SELECT end_sessions(1), 0, 0",
    "LATE_REQUEST, " + CLAIM + ", 0, 0"
  })
  void aWriteMayOutliveItsClient(Mishap mishap, String meanwhile, String first, String last)
      throws Exception {
    Fate fate = new Fate(mishap, Duration.ofSeconds(8));
    server.addFault(
        one -> one.machine().equals("m1") && one.commits() ? Optional.of(fate) : Optional.empty());
    assertFails(holder, WRITE, "08006");
    assertThat(blocks()).isEqualTo(first);
    run(standby, meanwhile);
    Thread.sleep(fate.delay());
    assertThat(blocks()).isEqualTo(last);
  }

  @Test
  void aClaimWaitsForAnOpenWriteUntilOneOfThemTimesOut() throws SQLException {
    holder.setAutoCommit(false);
    run(holder, WRITE);
    long start = System.nanoTime();
    assertFails(standby, CLAIM, "55P03");
    run(standby, CLAIM);
    assertThat(Duration.ofNanos(System.nanoTime() - start).toMillis()).isBetween(2_950L, 3_100L);
    assertFails(holder, "COMMIT", "08006|25P03");
    assertThat(blocks()).isEqualTo("0");
  }

  @Test
  void aListenerIsNotifiedOnceAtTheCommit() throws SQLException {
    PGConnection listener = standby.unwrap(PGConnection.class);
    run(standby, "LISTEN seat");
    run(holder, "BEGIN; " + CLAIM);
    assertThat(listener.getNotifications(500)).isEmpty();
    run(holder, "COMMIT");
    assertThat(listener.getNotifications(500)).hasSize(1);
    run(standby, "SELECT 1");
    assertThat(listener.getNotifications(500)).isEmpty();
  }

  @Test
  void theSessionOfAVanishedMachineLastsUntilItsKeepalivesFail() throws Exception {
    server.hideDisconnectsOf("m1");
    holder.close();
    Thread.sleep(Duration.ofSeconds(4));
    assertThat(server.query("SELECT adn.seat_connected(1)")).isEqualTo("t");
    Thread.sleep(Duration.ofSeconds(2));
    assertThat(server.query("SELECT adn.seat_connected(1)")).isEqualTo("f");
  }

  @Test
  void eachKindOfRestoreLosesWritesAndLeavesItsOwnTraces() throws SQLException {
    server.saveBaseBackup();
    server.saveDump();
    SimulatedDatabase second = server.startStandby(server.port());
    run(holder, WRITE);
    String traces =
        "SELECT (SELECT count(*) FROM adn.decided), server = adn.server_id(), adn.server_timeline(),"
            + " sign(adn.server_wal() - "
            + server.query("SELECT adn.server_wal()")
            + ") FROM adn.seat";
    assertThat(server.query(traces)).isEqualTo("1|t|00000001|0");
    server.restoreDump();
    assertThat(server.query(traces)).isEqualTo("0|f|00000001|1");
    assertFails(holder, WRITE, "AD001");
    server.restore();
    assertThat(server.query(traces)).isEqualTo("0|f|00000001|-1");
    assertFails(holder, WRITE, "08006");
    second.promote();
    assertThat(second.query(traces)).isEqualTo("0|f|00000002|-1");
  }

  @Test
  void theWallClockIsVirtualAndCanBeSet() {
    server.setClock(Duration.ofHours(-1));
    assertThat(
            server.query("SELECT (1000 * extract(epoch FROM adn.wall_clock()))::bigint + 3600000"))
        .isEqualTo(Long.toString(System.currentTimeMillis()));
  }

  @Test
  void aLongRunVacuumsBesideAnOpenWrite() throws SQLException {
    run(holder, "BEGIN; " + WRITE);
    for (int i = 0; i < 10_000; i++) {
      server.recordWriteAndVacuumIfDue();
    }
    assertThat(server.query("SELECT reltuples FROM pg_class WHERE relname = 'seat'"))
        .isEqualTo("1");
  }
}
