package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.Machine.position;
import static org.alphadelta.node.cluster.Machine.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A running machine waits through every state of a real PostgreSQL, and then signs again. */
class DatabaseStatesIT extends OnPostgres {
  private static final String SEAT = "UPDATE adn.seat SET epoch = epoch + 1, ";

  @TempDir private Path directory;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private Machine machine;

  @BeforeEach
  void fill() throws SQLException {
    server().recreateSchema();
    machine = new Machine(directory, "m1", server().port());
    machine.fill();
  }

  private record State(String name, Runnable enter, Runnable leave) {
    static State of(String name, String database, String enter, String leave) {
      return new State(
          name,
          () -> server().runPsql(database, "-c", enter),
          () -> server().runPsql(database, "-c", leave));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<State> states() {
    String key = "'" + Machine.VALIDATOR.hex() + "'";
    String access =
        "COPY (SELECT WHERE false) TO PROGRAM 'sed -i \"%s\" pg_hba.conf'; SELECT pg_reload_conf()";
    return List.of(
        new State("down", () -> server().kill(), () -> server().startServer()),
        State.of(
            "read-only",
            "postgres",
            "ALTER DATABASE adn SET default_transaction_read_only = on",
            "ALTER DATABASE adn RESET default_transaction_read_only"),
        State.of(
            "too many connections",
            "postgres",
            "ALTER ROLE adn CONNECTION LIMIT 0",
            "ALTER ROLE adn CONNECTION LIMIT -1"),
        State.of(
            "another password",
            "postgres",
            access.formatted("1i host adn adn all scram-sha-256"),
            access.formatted("1d")),
        new State(
            "no database",
            () -> {
              server().runPsql("postgres", "-c", "ALTER DATABASE adn ALLOW_CONNECTIONS false");
              endSessions();
              server().runPsql("postgres", "-c", "ALTER DATABASE adn RENAME TO gone");
            },
            () ->
                server()
                    .runPsql(
                        "postgres",
                        "-c",
                        "ALTER DATABASE gone ALLOW_CONNECTIONS true; ALTER DATABASE gone RENAME TO adn")),
        State.of(
            "no schema",
            "adn",
            "ALTER SCHEMA adn RENAME TO gone",
            "ALTER SCHEMA gone RENAME TO adn"),
        State.of(
            "a newer schema",
            "adn",
            "UPDATE adn.flyway_schema_history SET version = 99 WHERE version = '1'",
            "UPDATE adn.flyway_schema_history SET version = 1 WHERE version = '99'"),
        State.of("no validator", "adn", SEAT + "validator = ''", SEAT + "validator = " + key),
        State.of(
            "another validator",
            "adn",
            SEAT + "validator = 'other', halted = 'gone'",
            SEAT + "halted = '', validator = " + key),
        State.of(
            "another cluster key",
            "adn",
            SEAT + "cluster_key = 'other'",
            SEAT + "cluster_key = " + key),
        State.of(
            "too few rights",
            "adn",
            "REVOKE UPDATE ON adn.machine FROM adn",
            "GRANT UPDATE ON adn.machine TO adn"),
        State.of("too many rights", "adn", "GRANT adn_owner TO adn", "REVOKE adn_owner FROM adn"),
        State.of(
            "a full disk",
            "adn",
            """
            CREATE FUNCTION adn.full() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
            CREATE TRIGGER disk BEFORE UPDATE ON adn.machine EXECUTE FUNCTION adn.full()
            """,
            "DROP FUNCTION adn.full CASCADE"));
  }

  /** One state for each way in which a poll can fail. */
  static List<State> typicalStates() {
    List<String> typical = List.of("down", "a newer schema", "another validator", "a full disk");
    return states().stream().filter(state -> typical.contains(state.name())).toList();
  }

  @ParameterizedTest
  @MethodSource("states")
  @Tag("full")
  void waitsThroughEveryState(State state) throws Exception {
    waitsAndSaysEachReasonOnce(state);
  }

  @ParameterizedTest
  @MethodSource("typicalStates")
  void waitsAndSaysEachReasonOnce(State state) throws Exception {
    try (MachinePoller poller = machine.looks("01", log::add)) {
      poller.awaitNextAction();
      state.enter().run();
      try {
        if (!state.name().equals("down")) {
          endSessions();
        }
        // The first failure may only be that of the ended session.
        until(
            poller,
            () ->
                log.stream()
                    .anyMatch(
                        line -> !line.contains("unreachable") || state.name().equals("down")));
        assertThat(poller.status().hasWorkingHolder()).isFalse();
        assertThat(log).doesNotHaveDuplicates();
      } finally {
        state.leave().run();
      }
      signsWhenFree(poller);
    }
  }

  @Test
  void namesTheSynchronousStandbyThatCommitsWaitFor() throws Exception {
    try (MachinePoller poller = machine.looks("01", log::add)) {
      poller.awaitNextAction();
      server().setSynchronousStandby("ANY 1 (east, west)");
      try {
        until(poller, () -> log.stream().anyMatch(line -> line.contains("east, west")));
        Overview overview = machine.database().readOverview();
        assertThat(overview.replication().missingStandbys()).containsExactly("east", "west");
        assertThat(overview.whyNotSigning().orElseThrow()).contains("east, west");
        assertThat(log).doesNotHaveDuplicates();
      } finally {
        server().setSynchronousStandby("");
      }
      signsWhenFree(poller);
    }
  }

  @Test
  void signsDespiteWarningsAndNotices() throws Exception {
    String version = "UPDATE pg_database SET datcollversion = %s WHERE datname = 'adn'";
    sql(
        """
        CREATE FUNCTION adn.chatter() RETURNS trigger LANGUAGE plpgsql AS
          $$BEGIN RAISE WARNING 'audit'; RAISE INFO 'audit'; RETURN NULL; END$$;
        CREATE TRIGGER chatter AFTER INSERT OR UPDATE ON adn.file EXECUTE FUNCTION adn.chatter()
        """);
    server().runPsql("postgres", "-c", version.formatted("'0.1'"));
    try {
      assertThat(machine.database().readOverview().warnings()).hasSize(1);
      sign(machine.firstSigns(machine.take()), 1);
      assertThat(machine.watermark()).isEqualTo(position(1));
    } finally {
      server()
          .runPsql(
              "postgres", "-c", version.formatted("pg_database_collation_actual_version(oid)"));
    }
  }

  @Test
  void leavesTheSeatFreeWhileItCouldNotWriteWithIt() throws Exception {
    long epoch = machine.epoch();
    sql("REVOKE INSERT ON adn.event_journal FROM adn");

    assertThatThrownBy(machine::take).isInstanceOf(SQLException.class);
    assertThat(machine.epoch()).isEqualTo(epoch);
    assertThat(machine.database().readOverview().whyNotSigning().orElseThrow())
        .contains("INSERT ON adn.event_journal");
  }

  @Test
  void reportsALossOfTheSeatOnceUntilSomethingIsSigned() throws Exception {
    try (MachinePoller poller = machine.looks("01")) {
      poller.awaitNextAction();
      assertThat(poller.recordSeatLoss("disk full")).isTrue();
      assertThat(poller.recordSeatLoss("disk full")).isFalse();
      until(poller, () -> signing().obstacles().contains("disk full"));

      sign(machine.firstSigns(machine.take()), 1);

      until(poller, () -> !signing().obstacles().contains("disk full"));
      assertThat(poller.recordSeatLoss("disk full")).isTrue();
    }
  }

  @Test
  void onlyASignatureCountsAsOne() throws Exception {
    sql(SEAT + "doubt = 'restored'");
    sign(machine.firstSigns(machine.take()), 1);
    assertThat(signing().secondsAgo()).as("raised by a recovery").isEmpty();

    sql(SEAT + "doubt = ''");
    FileSignState signer = machine.signs(machine.take());
    signer.update(record -> record.withLastSignableHeight(5));
    assertThat(signing().secondsAgo()).as("another change of the file").isEmpty();

    sign(signer, 2);
    assertThat(signing().secondsAgo()).isPresent();
  }

  @Test
  void endsOnlyWhenTheValidatorHasLeftTheDatabase() throws Exception {
    sql(SEAT + "halted = 'gone'");
    try (MachinePoller poller = machine.looks("01")) {
      assertThatThrownBy(poller::awaitNextAction)
          .isInstanceOfSatisfying(
              OperatorError.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.SAFETY_STOP));
    }
  }

  private Signing signing() throws SQLException {
    return machine.database().readOverview().signing();
  }

  private void signsWhenFree(MachinePoller poller) throws Exception {
    try (HeldSeat seat = machine.take(poller.awaitNextAction().look())) {
      sign(machine.firstSigns(seat), 1);
    }
    assertThat(signing().secondsAgo()).isPresent();
  }

  private static void until(MachinePoller poller, Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> {
              poller.rethrowPollFailure();
              return condition.call();
            });
  }

  private static void endSessions() {
    server()
        .runPsql(
            "postgres",
            "-c",
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'adn'");
  }

  private static void sql(String command) {
    server().runPsql("adn", "-c", command);
  }
}
