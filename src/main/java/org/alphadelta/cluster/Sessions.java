package org.alphadelta.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.alphadelta.core.OperatorError;
import org.alphadelta.wire.ListenAddress;
import org.postgresql.PGConnection;

/**
 * Opens sessions of the validator's database. Every one is checked anew, because the server behind
 * an address may have become another one.
 */
record Sessions(ClusterSettings settings) {
  private static final String UNSAFE =
      """
      SELECT name, current_setting(name) FROM unnest(ARRAY['fsync', 'synchronous_commit']) AS name
      WHERE current_setting(name) NOT IN ('on', 'remote_apply')
      """;

  /**
   * The driver would print what it also throws. Held here, because an unused logger forgets its
   * level.
   */
  private static final Logger DRIVER = Logger.getLogger("org.postgresql");

  static {
    DRIVER.setLevel(Level.OFF);
  }

  /** By its name a holder's successor finds a session, to end it. */
  static String name(long epoch) {
    return "adn seat " + epoch;
  }

  /** A session; {@code seat}: on whose behalf it writes. */
  Connection open(Optional<Seat> seat) throws SQLException {
    Connection connection = DriverManager.getConnection(url(), properties(seat));
    try {
      requireDirect(connection);
      requireDurable(connection);
      requireSchema(connection);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** The address as JDBC wants it. */
  String url() {
    return settings.servers().stream()
        .map(ListenAddress::toString)
        .collect(Collectors.joining(",", "jdbc:postgresql://", "/" + settings.database()));
  }

  /** Who connects and how, with the password. */
  Properties login() {
    Properties all = new Properties();
    all.setProperty("user", settings.user());
    password().ifPresent(password -> all.setProperty("password", password));
    all.setProperty("sslmode", settings.tls() ? "verify-full" : "disable");
    if (settings.tls()) {
      all.setProperty("sslrootcert", settings.authority().toString());
    }
    all.setProperty("targetServerType", "primary");
    all.setProperty("currentSchema", Schema.NAME);
    all.setProperty("connectTimeout", "3");
    all.setProperty("loginTimeout", "5");
    return all;
  }

  /** Everything but the address that a session of a node needs. */
  Properties properties(Optional<Seat> seat) {
    Properties all = login();
    all.setProperty("socketTimeout", "5");
    all.setProperty("ApplicationName", seat.map(s -> name(s.epoch())).orElse("adn"));
    all.setProperty(
        "options",
        "-c lock_timeout=2s -c idle_in_transaction_session_timeout=1s"
            + " -c tcp_keepalives_idle=2 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=3"
            + seat.map(s -> " -c adn.seat=" + s.claim()).orElse(""));
    return all;
  }

  private Optional<String> password() {
    if (!Files.exists(settings.passwordFile())) {
      return Optional.empty();
    }
    try (var lines = Files.lines(settings.passwordFile())) {
      return lines.findFirst().map(String::strip);
    } catch (IOException e) {
      throw OperatorError.usage(
          settings.passwordFile().toString(), "no readable file", "a password in its first line");
    }
  }

  /** Behind a pooler a session setting belongs to whoever had the connection before. */
  private static void requireDirect(Connection connection) throws SQLException {
    int own = connection.unwrap(PGConnection.class).getBackendPID();
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT pg_backend_pid()")) {
      row.next();
      if (row.getInt(1) != own) {
        throw OperatorError.usage("database", "a connection pooler", "PostgreSQL itself");
      }
    }
  }

  /**
   * The fence asks the same at each write; this tells the operator at once. A machine that runs
   * waits until it is set back.
   */
  private void requireDurable(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(UNSAFE)) {
      if (row.next()) {
        throw new SQLException(
            row.getString(1) + ": found " + row.getString(2) + ", expected on",
            DatabaseFailures.UNSAFE);
      }
    }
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
        throw OperatorError.usage(
            "schema of database " + settings.database(),
            "version " + found,
            "version " + Schema.VERSION);
      }
      if (row.getBoolean(2)) {
        throw OperatorError.usage(
            "role " + settings.user(),
            "one that may change the schema",
            "one that cannot get around the seat");
      }
    } catch (SQLException e) {
      if ("42P01".equals(e.getSQLState())) {
        throw OperatorError.usage(
            "database " + settings.database(),
            "no schema 'adn'",
            "the one that 'adn cluster schema' makes");
      }
      throw e;
    }
  }
}
