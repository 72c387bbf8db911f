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

/** The seat of a validator in its PostgreSQL: who has it, and who takes it. */
public final class Database {
  private static final int TOKEN_BYTES = 16;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final ClusterSettings settings;
  private final Sessions sessions;

  public Database(ClusterSettings settings) {
    this.settings = settings;
    this.sessions = new Sessions(settings);
  }

  /** The database that a home names, for a command; exit code 2 when it holds another validator. */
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

  /** Name of this machine. */
  public String machine() {
    return settings.machine();
  }

  /**
   * Refuses a database that this validator cannot use, with exit code 2 or 10. One that does not
   * answer may do so later.
   */
  public void requireUsable(HomeLayout home, MachinePoller.Identity keys) {
    try (Connection connection = sessions.open(Optional.empty())) {
      Seat seen = seat(connection);
      requireOwn(seen, keys.validator().hex());
      ClusterKey.require(seen, home, keys.cluster());
      new MachineSession(connection, machine(), "").requireNoTwin(home, keys.node());
    } catch (SQLException e) {
      OperatorError failure = failure(e);
      if (failure.exitCode() == ExitCode.USAGE) {
        throw failure;
      }
    }
  }

  /** Why a command cannot use the database: exit code 2 when it is refused, else 5. */
  public OperatorError failure(SQLException e) {
    return DatabaseFailures.of(settings.database(), e);
  }

  /** A session that writes nothing of the validator's. */
  public Connection watch() throws SQLException {
    return sessions.open(Optional.empty());
  }

  /** Reads like the holder of the seat, and cannot write. */
  HeldSeat reader() throws SQLException {
    Connection connection = sessions.open(Optional.empty());
    return new HeldSeat(connection, seat(connection));
  }

  /** Ends a session whose outcome does not matter any more. */
  static void close(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      // The server ends it when it notices.
    }
  }

  /**
   * Takes the seat from whoever had it at a look.
   *
   * @throws SQLException when the database cannot be reached, or another machine was quicker
   * @throws CommandFailure when this database must not be used by this validator
   */
  public HeldSeat take(PublicKey validator, SeatPoll seen) throws SQLException {
    long epoch = seen.seat().epoch();
    try (Connection connection = sessions.open(Optional.empty())) {
      if (!SeatPoll.at(connection, machine()).server().equals(seen.server())) {
        throw new SQLException("another server answers than the one that was looked at");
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

  /** What the database says after this machine has compared it with the memory in its home. */
  public SeatPoll look(HomeLayout home) throws SQLException {
    try (Connection connection = watch()) {
      return new SeatWatch(machine(), new FileDisk(), home, MonotonicClock.system(), line -> {})
          .look(new MachineSession(connection, machine(), ""))
          .look();
    }
  }

  /**
   * See {@link MachinePoller#lease}; in a session of its own, so that nothing else can keep it
   * waiting.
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

  /** Takes the seat from its holder, for one machine alone to take it in the next seconds. */
  public void offer(long epoch, String machine) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty());
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE seat SET epoch = epoch + 1, holder = '', offered = ?,"
                    + " taken_at = clock_timestamp() WHERE epoch = ?")) {
      update.setString(1, machine);
      update.setLong(2, epoch);
      if (update.executeUpdate() == 0) {
        throw new SQLException("another machine has taken the seat meanwhile");
      }
    }
  }

  /** Whether the database has this validator; false when it has none, exit code 2 for another. */
  public boolean hasValidator(PublicKey validator) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      Seat seen = seat(connection);
      if (!seen.validator().isEmpty()) {
        requireOwn(seen, validator.hex());
      }
      return !seen.validator().isEmpty();
    }
  }

  /** Refuses a database that holds a validator, with exit code 2. */
  void requireEmpty() throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      requireEmpty(seat(connection));
    }
  }

  private void requireEmpty(Seat seen) {
    if (!seen.validator().isEmpty()) {
      throw OperatorError.usage(
          "database " + settings.database(), "validator " + seen.validator(), "an empty one");
    }
  }

  /** Writes files and journal of a validator. */
  interface Filling {
    void with(HeldSeat seat);
  }

  /**
   * Fills a database that holds no validator yet, in one transaction.
   *
   * @throws CommandFailure when it holds one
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

  /** Reading files may take longer than a signer's session may be idle. */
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
          "database " + settings.database(),
          "no validator",
          "the one that 'adn cluster migrate' brings there");
    }
    requireNoOther(seen, validator);
  }

  private void requireNoOther(Seat seen, String validator) {
    if (!seen.validator().isEmpty() && !seen.validator().equals(validator)) {
      throw OperatorError.usage(
          "database " + settings.database(), "validator " + seen.validator(), validator);
    }
  }

  /** Keeps every machine from the seat until it is known what was signed. */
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

  /** What the machines remember while the database is doubted. */
  public SigningRecovery recollection() throws SQLException {
    try (Connection connection = sessions.open(Optional.empty())) {
      return SigningRecovery.of(connection);
    }
  }

  /** An operator's word that no machine is missing that has signed more. */
  public void complete(Seat seen) throws SQLException {
    try (Connection connection = sessions.open(Optional.empty());
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE seat SET epoch = epoch + 1, complete = true WHERE epoch = ?")) {
      update.setLong(1, seen.epoch());
      if (update.executeUpdate() == 0) {
        throw new SQLException("another machine has taken the seat meanwhile");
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

  /** A holder that was paused inside a write would keep its successor waiting. */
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

  /** One statement that touches this row alone and names the epoch that was seen. */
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
