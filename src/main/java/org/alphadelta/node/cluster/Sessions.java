package org.alphadelta.node.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.alphadelta.core.Secrets;
import org.alphadelta.protocol.wire.ListenAddress;
import org.postgresql.PGConnection;

/**
 * Opens sessions to the validator's database. Each new session is checked, because the server
 * behind an address may have changed.
 */
record Sessions(ClusterSettings settings) {
  private static final int IDLE_ANSWER_MILLIS = 500;

  private static final String UNSAFE =
      """
      SELECT format('%s: found %s, expected on', name, current_setting(name))
      FROM unnest(ARRAY['fsync', 'synchronous_commit']) AS name
      WHERE current_setting(name) NOT IN ('on', 'remote_apply')
      """;

  private static final String MISSING_PRIVILEGE =
      """
      SELECT format('role %s lacks a privilege. Run GRANT %s ON adn.%s TO %1$I as the owner.',
        current_user, privilege, name)
      FROM (VALUES ('file', '{SELECT,INSERT,UPDATE}'), ('block', '{SELECT,INSERT,UPDATE,DELETE}'),
        ('decided', '{SELECT,INSERT}'), ('event_journal', '{SELECT,INSERT}'),
        ('takeover', '{SELECT,INSERT,UPDATE,DELETE}'),
        ('machine', '{INSERT,UPDATE}'), ('seat', '{UPDATE}')) AS needed (name, privileges),
        unnest(privileges::text[]) AS privilege
      WHERE NOT has_table_privilege(name, privilege)
      """;

  /**
   * The JDBC driver's logger. It is turned off, because the driver would log the errors that it
   * also throws. This field prevents the logger and its level from being garbage collected.
   */
  private static final Logger DRIVER = Logger.getLogger("org.postgresql");

  static {
    DRIVER.setLevel(Level.OFF);
  }

  /**
   * Lets a session write the validator's files and journal under this seat. It also gets the name
   * by which other machines find and end it.
   */
  static void bindToSeat(Connection session, Seat seat) throws SQLException {
    Sql.execute(
        session,
        "SELECT set_config('adn.seat', ?, false), set_config('application_name', ?, false)",
        seat.fencingToken(),
        "adn seat " + seat.epoch());
  }

  /** Opens a database session and checks the server's durability settings and schema version. */
  Connection open() throws SQLException {
    Path password = settings.passwordFile();
    if (Files.exists(password) && !Files.isReadable(password)) {
      throw DatabaseFailures.unsuitableError(
          "cannot read the database password from " + password + ". Check the file's permissions.");
    }
    Connection connection = DriverManager.getConnection(url(), properties());
    try {
      requireNoPooler(connection);
      requireDurable(connection);
      requireSchema(connection);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** Repeats the checks on a session that has been idle, and gives up soon if it is dead. */
  boolean isStillUsable(Connection idle) {
    try {
      int usual = idle.getNetworkTimeout();
      idle.setNetworkTimeout(Runnable::run, IDLE_ANSWER_MILLIS);
      requireDurable(idle);
      requireSchema(idle);
      idle.setNetworkTimeout(Runnable::run, usual);
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  /** Returns the JDBC URL. */
  String url() {
    return settings.servers().stream()
        .map(ListenAddress::toString)
        .collect(Collectors.joining(",", "jdbc:postgresql://", "/" + settings.database()));
  }

  /** Returns the login and TLS properties, including the password. */
  Properties loginProperties() {
    Properties all = new Properties();
    all.setProperty("user", settings.user());
    readPassword().ifPresent(password -> all.setProperty("password", password));
    all.setProperty("sslmode", settings.tls() ? "verify-full" : "disable");
    if (settings.tls()) {
      all.setProperty("sslrootcert", settings.authority().toString());
    }
    all.setProperty("targetServerType", "primary");
    // By default the driver waits for a dead server again every ten seconds, which takes as long as
    // an offer of the seat lasts. It still tries all servers once the primary has failed.
    all.setProperty("hostRecheckSeconds", "86400");
    all.setProperty("currentSchema", Schema.NAME);
    all.setProperty("connectTimeout", "3");
    // This covers all servers, and the first TLS handshake of a process on a busy machine.
    all.setProperty("loginTimeout", "20");
    return all;
  }

  /** Returns all connection properties for a node's session. */
  private Properties properties() {
    Properties all = loginProperties();
    all.setProperty("socketTimeout", "5");
    all.setProperty("ApplicationName", "adn");
    all.setProperty(
        "options",
        // A higher client_min_messages would hide the warning that a commit was not replicated.
        "-c client_min_messages=warning -c idle_session_timeout=0"
            + " -c lock_timeout=2s -c idle_in_transaction_session_timeout=1s"
            // The planner overrates the status query, and would compile it for a second each time.
            + " -c jit=off"
            + " -c tcp_keepalives_idle=2 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=3");
    return all;
  }

  /** Reads the file for each new session, so that a changed password needs no restart. */
  private Optional<String> readPassword() {
    try (var lines = Files.lines(settings.passwordFile())) {
      return lines.findFirst().map(String::strip).map(Secrets::register);
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // the server says so if it needs a password
    }
  }

  /** Rejects a connection pooler, which could pass one client's session settings to another. */
  private static void requireNoPooler(Connection connection) throws SQLException {
    int own = connection.unwrap(PGConnection.class).getBackendPID();
    if (Sql.queryRow(connection, "SELECT pg_backend_pid()", row -> row.getInt(1)) != own) {
      throw DatabaseFailures.unsuitableError(
          "The database address leads to a connection pooler. Connect directly to PostgreSQL.");
    }
  }

  /**
   * Fails if PostgreSQL's {@code fsync} or {@code synchronous_commit} setting could lose a
   * committed write. The database also checks these settings on every write, but this check reports
   * them earlier. A running machine keeps reconnecting until they are corrected.
   */
  private static void requireDurable(Connection connection) throws SQLException {
    List<String> unsafe = Sql.queryStrings(connection, UNSAFE);
    if (!unsafe.isEmpty()) {
      throw new SQLException(unsafe.getFirst(), DatabaseFailures.UNSAFE);
    }
  }

  /** Returns which privilege of those that signing needs the role lacks, as a sentence. */
  static Optional<String> findMissingPrivilege(Connection connection) throws SQLException {
    return Sql.queryStrings(connection, MISSING_PRIVILEGE).stream().findFirst();
  }

  private void requireSchema(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT max(version::integer), pg_has_role((SELECT"
                    + " nspowner FROM pg_namespace WHERE nspname = 'adn'), 'MEMBER') FROM"
                    + " flyway_schema_history WHERE success")) {
      int found = row.next() ? row.getInt(1) : 0;
      if (found != Schema.VERSION) {
        throw DatabaseFailures.wrongSchemaError(settings, found);
      }
      if (row.getBoolean(2)) {
        throw DatabaseFailures.unsuitableError(
            "role "
                + settings.user()
                + " may change the schema and could bypass the seat. Give the nodes a role that does not own the schema.");
      }
    } catch (SQLException e) {
      if ("42P01".equals(e.getSQLState())) {
        throw DatabaseFailures.unsuitableError(
            "database "
                + settings.database()
                + " has no schema 'adn' that role "
                + settings.user()
                + " may use. Run 'adn cluster schema' first.");
      }
      throw e;
    }
  }
}
