package org.alphadelta.cluster;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A clustered validator's PostgreSQL database. It provides the operations that read, take and move
 * the seat, which is the exclusive right to sign.
 */
public final class Database {
  private static final int TOKEN_BYTES = 16;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final ClusterSettings settings;
  private final Sessions sessions;

  public Database(ClusterSettings settings) {
    this.settings = settings;
    this.sessions = new Sessions(settings);
  }

  /**
   * Returns the database that a home is configured for.
   *
   * @throws OperatorError with exit code 2 if it holds another validator
   */
  public static Database ofValidator(NodeConfig config) {
    Database database = new Database(ClusterSettings.of(config));
    try (Connection connection = database.watch()) {
      Seat seen = seat(connection);
      KeyFile.publicKey(config.home().validatorKey())
          .ifPresent(own -> database.requireNoOther(seen, own.hex()));
      return database;
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  Sessions sessions() {
    return sessions;
  }

  /** Returns the name of this machine. */
  public String machine() {
    return settings.machine();
  }

  /**
   * Fails with exit code 2 or 10 if this machine must not use the database. An unreachable database
   * is not an error here, because it may come back.
   */
  public void requireUsable(HomeLayout home, MachinePoller.Identity keys) {
    try (Connection connection = sessions.open(Optional.empty())) {
      Seat seen = seat(connection);
      requireOwn(seen, keys.validator().hex());
      ClusterKey.require(seen, home, keys.cluster());
      new MachineSession(connection, machine(), "").requireUniqueNodeKey(home, keys.node());
    } catch (SQLException e) {
      OperatorError failure = failure(e);
      if (failure.exitCode() == ExitCode.USAGE) {
        throw failure;
      }
    }
  }

  /**
   * Converts a failure to an error for the operator: exit code 2 if access was refused, otherwise
   * 5.
   */
  public OperatorError failure(SQLException e) {
    return DatabaseFailures.of(settings.database(), e);
  }

  /**
   * Opens a database session for a machine that does not hold the seat (the right to sign). The
   * session cannot write the validator's files or journal.
   */
  public Connection watch() throws SQLException {
    return sessions.open(Optional.empty());
  }

  /**
   * Opens a read-only session for the validator's files and journal, without taking the seat (the
   * right to sign).
   */
  HeldSeat reader() throws SQLException {
    Connection connection = sessions.open(Optional.empty());
    return new HeldSeat(connection, seat(connection));
  }

  /** Closes a session and ignores any failure. */
  static void close(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      // The server closes the session when it notices the broken connection.
    }
  }

  /**
   * Takes the seat (the exclusive right to sign), provided that its row has not changed since the
   * poll {@code seen}.
   *
   * @throws SQLException if the database is unreachable or another machine took the seat first
   * @throws OperatorError if this validator must not use the database
   */
  public HeldSeat take(PublicKey validator, SeatPoll seen) throws SQLException {
    long epoch = seen.seat().epoch();
    try (Connection connection = sessions.open(Optional.empty())) {
      if (!SeatPoll.at(connection, machine()).server().equals(seen.server())) {
        throw new SQLException("the database server has changed since the last poll");
      }
      requireOwn(seat(connection), validator.hex());
      endSessions(connection, epoch);
      Seat taken = raise(connection, epoch, validator.hex(), settings.machine());
      return new HeldSeat(sessions.open(Optional.of(taken)), taken);
    }
  }

  public Overview overview() throws SQLException {
    try (Connection connection = watch()) {
      return Overview.of(connection);
    }
  }

  /**
   * Reads the current state of the seat (the right to sign). First checks whether the database was
   * rolled back, by comparing it with this home's files.
   */
  public SeatPoll look(HomeLayout home) throws SQLException {
    try (Connection connection = watch()) {
      return new SeatWatch(machine(), new FileDisk(), home, MonotonicClock.system(), line -> {})
          .look(new MachineSession(connection, machine(), ""))
          .look();
    }
  }

  /**
   * Acquires or renews a lease (a named lock that expires after {@code time}) and returns whether
   * {@code owner} holds it. It uses its own session, so that other work cannot delay it.
   */
  boolean lease(String name, String owner, Duration time) throws SQLException {
    try (Connection connection = watch();
        PreparedStatement take =
            connection.prepareStatement(
                "INSERT INTO lease VALUES (?, ?, clock_timestamp() + ? * interval '1 ms') ON"
                    + " CONFLICT (name) DO UPDATE SET owner = excluded.owner, until ="
                    + " excluded.until WHERE lease.owner = excluded.owner OR lease.until <"
                    + " clock_timestamp()")) {
      take.setString(1, name);
      take.setString(2, owner);
      take.setLong(3, time.toMillis());
      return take.executeUpdate() == 1;
    }
  }

  /**
   * Revokes the seat (the right to sign) from its holder and reserves it for {@code machine} for
   * the next few seconds.
   */
  public void offer(long epoch, String machine) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty());
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE seat SET epoch = epoch + 1, holder = '', offered = ?,"
                    + " taken_at = clock_timestamp() WHERE epoch = ?")) {
      update.setString(1, machine);
      update.setLong(2, epoch);
      if (update.executeUpdate() == 0) {
        throw new SQLException("another machine has taken the seat in the meantime");
      }
    }
  }

  /**
   * Returns whether the database holds this validator, or false if it holds none.
   *
   * @throws OperatorError with exit code 2 if it holds another validator
   */
  public boolean hasValidator(PublicKey validator) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      Seat seen = seat(connection);
      if (!seen.validator().isEmpty()) {
        requireOwn(seen, validator.hex());
      }
      return !seen.validator().isEmpty();
    }
  }

  /** Fails with exit code 2 if the database already holds a validator. */
  void requireEmpty() throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      requireEmpty(seat(connection));
    }
  }

  private void requireEmpty(Seat seen) {
    if (!seen.validator().isEmpty()) {
      throw OperatorError.usage(
          "database "
              + settings.database()
              + " already holds validator "
              + seen.validator()
              + ". Use an empty database.");
    }
  }

  /** Writes a validator's files and journal. */
  interface Filling {
    void with(HeldSeat seat);
  }

  /**
   * Fills an empty database in one transaction.
   *
   * @throws OperatorError if it already holds a validator
   */
  void fill(PublicKey validator, Filling filling) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      Seat seen = seat(connection);
      requireEmpty(seen);
      Seat taken = raise(connection, seen.epoch(), "", settings.machine());
      try (HeldSeat seat = new HeldSeat(sessions.open(Optional.of(taken)), taken)) {
        seat.run(Database::begin);
        filling.with(seat);
        seat.run(session -> raise(session, taken.epoch(), validator.hex(), ""));
        seat.run(session -> session.createStatement().execute("COMMIT"));
      }
    }
  }

  /**
   * Starts a transaction with a longer idle timeout, because reading the home's files takes time.
   */
  private static boolean begin(Connection session) throws SQLException {
    try (Statement command = session.createStatement()) {
      command.execute("SET idle_in_transaction_session_timeout = '60s'");
      return command.execute("BEGIN");
    }
  }

  void requireOwn(Seat seen, String validator) {
    seen.requireNotHalted();
    if (seen.validator().isEmpty()) {
      throw OperatorError.usage(
          "database "
              + settings.database()
              + " holds no validator yet. Run 'adn cluster migrate' first.");
    }
    requireNoOther(seen, validator);
  }

  private void requireNoOther(Seat seen, String validator) {
    if (!seen.validator().isEmpty() && !seen.validator().equals(validator)) {
      throw OperatorError.usage(
          "database " + settings.database(), "validator " + seen.validator(), validator);
    }
  }

  /**
   * Marks the database as rolled back. No machine may sign until the lost signatures are recovered.
   */
  static void doubt(Connection connection, Seat seen, long epoch, String reason)
      throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE seat SET epoch = greatest(epoch, ?) + 1, holder = '', token = '', doubt = ?,"
                + " doubted = greatest(epoch, ?) + 1, complete = false WHERE epoch = ?")) {
      update.setLong(1, epoch);
      update.setString(2, reason);
      update.setLong(3, epoch);
      update.setLong(4, seen.epoch());
      update.executeUpdate();
    }
  }

  /** Returns what each machine has reported as signed since a database rollback was detected. */
  public SigningRecovery recollection() throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      return SigningRecovery.of(connection);
    }
  }

  /** Records the operator's confirmation that no missing machine has signed anything later. */
  public void complete(Seat seen) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty());
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE seat SET epoch = epoch + 1, complete = true WHERE epoch = ?")) {
      update.setLong(1, seen.epoch());
      if (update.executeUpdate() == 0) {
        throw new SQLException("another machine has taken the seat in the meantime");
      }
    }
  }

  public static Seat seat(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT " + Seat.COLUMNS + " FROM seat")) {
      row.next();
      return Seat.of(row);
    }
  }

  /**
   * Terminates the database sessions of the machine that held the seat (the right to sign) before.
   * If that machine was paused during a write, its locks would block the new holder.
   */
  private static void endSessions(Connection connection, long epoch) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                + " WHERE datname = current_database() AND usename = current_user"
                + " AND application_name = ?")) {
      query.setString(1, Sessions.name(epoch));
      query.execute();
    }
  }

  /**
   * Assigns the seat (the right to sign) to {@code holder} and increments its epoch, with a
   * compare-and-set on the seat's row.
   */
  private static Seat raise(Connection connection, long epoch, String validator, String holder)
      throws SQLException {
    byte[] token = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(token);
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE seat SET epoch = epoch + 1, token = ?, holder = ?, validator = ?, offered = '',"
                + " timeline = left(pg_walfile_name(pg_current_wal_insert_lsn()), 8),"
                + " taken_at = clock_timestamp() WHERE epoch = ?"
                + " RETURNING "
                + Seat.COLUMNS)) {
      update.setString(1, HexFormat.of().formatHex(token));
      update.setString(2, holder);
      update.setString(3, validator);
      update.setLong(4, epoch);
      try (ResultSet row = update.executeQuery()) {
        if (!row.next()) {
          throw new SQLException("another machine has taken the seat after epoch " + epoch);
        }
        return Seat.of(row);
      }
    }
  }
}
