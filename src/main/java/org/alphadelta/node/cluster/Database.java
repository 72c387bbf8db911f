package org.alphadelta.node.cluster;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Suppliers;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.jspecify.annotations.Nullable;

/**
 * A clustered validator's PostgreSQL database. It provides the operations that read, take and move
 * the seat, which is the exclusive right to sign.
 */
public final class Database {
  private static final int TOKEN_BYTES = 16;

  private static final SecureRandom RANDOM = new SecureRandom();

  /** Frees the seat of an epoch, and reserves it for a machine. */
  static final String OFFER =
      """
      UPDATE seat SET epoch = epoch + 1, holder = '', offered = ?, taken_at = wall_clock()
      WHERE epoch = ?
      """;

  private static final String RAISE =
      """
      UPDATE seat SET epoch = epoch + 1, token = ?, holder = ?, validator = ?, offered = '',
        timeline = server_timeline(), server = server_id(), taken_at = wall_clock(),
        strikes = coalesce(nullif(?, -1), strikes)
      WHERE epoch = ? RETURNING
      """
          + Seat.COLUMNS;

  /** Also records the takeover and the machine's try, but only if the machine wins the seat. */
  private static final String CLAIM =
      "WITH taken AS ("
          + RAISE
          + """
      ), try AS (UPDATE machine SET tried = ?::jsonb FROM taken WHERE name = holder),
        noted AS (INSERT INTO takeover SELECT epoch, holder, ?, wall_clock() FROM taken ON CONFLICT DO NOTHING),
        pruned AS (DELETE FROM takeover USING taken WHERE takeover.epoch < taken.epoch - 1000)
      SELECT * FROM taken
      """;

  private final ClusterSettings settings;
  private final Sessions sessions;
  private final Supplier<RowMacs> macs;

  /** The claim of the last seat that this process has lost. */
  private volatile String abandoned = "";

  /** The session for the next claim, so that a takeover needs no login. */
  private final AtomicReference<@Nullable Connection> spare = new AtomicReference<>();

  private final AtomicBoolean isPreparing = new AtomicBoolean();

  /**
   * @param clusterKey is asked at most once, when the first file or record is read or written
   */
  public Database(ClusterSettings settings, Supplier<KeyPair> clusterKey) {
    this.settings = settings;
    this.macs = Suppliers.memoize(() -> new RowMacs(clusterKey.get()));
    this.sessions = new Sessions(settings);
  }

  /**
   * Returns the clustered validator's database that {@code config} names. Its files and records can
   * be used only with the registered cluster key.
   *
   * @throws OperatorError with exit code 2 if the database belongs to a different validator
   */
  public static Database ofValidator(NodeConfig config) {
    Database database = new Database(ClusterSettings.of(config), ClusterKey.lazyReader(config));
    try (Connection connection = database.openSession()) {
      Seat seen = readSeat(connection);
      Optional<ValidatorId> own = config.home().validatorKeyFiles().readIdentity();
      if (own.isPresent()) {
        database.requireNoOtherValidator(seen, own.get().hex());
      }
      return new Database(database.settings, ClusterKey.lazyReaderOfRegistered(config, seen));
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  RowMacs macs() {
    return macs.get();
  }

  Sessions sessions() {
    return sessions;
  }

  boolean failsOverSynchronously() {
    return settings.synchronousFailover();
  }

  /** Returns whether a remote signer owns the signing state, in place of this database. */
  public boolean hasRemoteSigner() {
    return settings.remoteSigner();
  }

  /** Returns the name of this machine. */
  public String machine() {
    return settings.machine();
  }

  /**
   * Checks that this machine may use the clustered validator's database. Fails with exit code 2 if
   * the login or the keys do not match the database, and with exit code 10 if the validator has
   * been moved out of it. An unreachable database is not an error here, because it may come back.
   */
  public void requireUsable(HomeLayout home, MachinePoller.Identity keys) {
    try (Connection connection = openSession()) {
      Seat seen = readSeat(connection);
      requireActiveValidator(seen, keys.validator().hex());
      ClusterKey.requireRegistered(seen, home, keys.cluster());
      for (String twin : SeatPoll.read(connection).othersWithNodeKey(machine(), keys.node())) {
        if (watchAndFindIfDown(connection, twin).isEmpty()) {
          throw sameNodeKeyError(home, twin);
        }
      }
    } catch (SQLException e) {
      OperatorError failure = toOperatorError(e);
      if (failure.exitCode() != ExitCode.UNREACHABLE) {
        throw failure;
      }
    }
  }

  static OperatorError sameNodeKeyError(HomeLayout home, String twin) {
    return OperatorError.usage(
        lenientFormat(
            "%s is also the node key of machine %s. Each machine needs its own; 'adn init' creates one.",
            home.nodeKey(), twin));
  }

  /** Watches a machine for up to three seconds, and returns its row if it does not run. */
  private static Optional<MachineRow> watchAndFindIfDown(Connection connection, String name)
      throws SQLException {
    Heartbeats heartbeats = new Heartbeats(MonotonicClock.system());
    return heartbeats
        .pollUntilLivenessKnown(connection, name::equals)
        .findMachine(name)
        .filter(any -> !heartbeats.mayBeRunning(name));
  }

  /**
   * Converts a database failure to an error for the operator. The exit code is 2 if the
   * configuration is wrong, for example the password, and 5 if the database is unreachable.
   */
  public OperatorError toOperatorError(SQLException e) {
    return DatabaseFailures.toOperatorError(settings, e);
  }

  /** Returns why this machine cannot use the database, for its status. */
  PublicText describeOutage(SQLException e) {
    return DatabaseFailures.describeOutage(settings, e);
  }

  /**
   * Opens a database session for a machine that does not hold the seat (the right to sign). The
   * session cannot write the validator's files or journal.
   */
  public Connection openSession() throws SQLException {
    return sessions.open();
  }

  /** Opens the session for the next claim in the background, unless there is one. Never fails. */
  public void prepareSpareSession() {
    if (spare.get() == null && isPreparing.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("spare-session").start(this::openSpare);
    }
  }

  private void openSpare() {
    try {
      replaceSpare(warmUpSession(openSession()));
    } catch (SQLException | SeatLost e) {
      // The claim logs in by itself, and reports its failure.
    } finally {
      isPreparing.set(false);
    }
  }

  /** A new server process is slow until it has read the catalogs for a takeover's statements. */
  private Connection warmUpSession(Connection session) throws SQLException {
    try {
      Sessions.findMissingPrivilege(session);
      terminateHolderSessions(session, -1);
      Sql.queryStrings(session, "EXPLAIN " + CLAIM, "", "", "", -1, -1, "{}", "");
      Sql.queryStrings(session, "SELECT server_id() || server_timeline() FROM decided LIMIT 1");
      HeldSeat reader = new HeldSeat(session, SeatPoll.read(session).seat(), macs());
      new SharedStore(reader).readDifferingFiles(Map.of());
      new SharedJournal(reader).readStreamEnds();
      return session;
    } catch (SQLException | RuntimeException e) {
      closeQuietly(session);
      throw e;
    }
  }

  /** Closes the spare session, which may lead to a former server. */
  void dropSpare() {
    replaceSpare(null);
  }

  private void replaceSpare(@Nullable Connection next) {
    Optional.ofNullable(spare.getAndSet(next)).ifPresent(Database::closeQuietly);
  }

  private Connection takeSpareOrOpen() throws SQLException {
    Connection idle = spare.getAndSet(null);
    if (idle != null) {
      if (sessions.isStillUsable(idle)) {
        return idle;
      }
      closeQuietly(idle);
    }
    return openSession();
  }

  /**
   * Opens a read-only session for the validator's files and journal, without taking the seat (the
   * right to sign).
   */
  HeldSeat openReader() throws SQLException {
    RowMacs key = macs();
    Connection connection = openSession();
    return new HeldSeat(connection, readSeat(connection), key);
  }

  /** Closes a session and ignores any failure. */
  static void closeQuietly(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      // The server closes the session when it notices the broken connection.
    }
  }

  /**
   * Takes the seat (the exclusive right to sign for the validator) for this machine. This succeeds
   * only if the seat has not changed since it was read in {@code seen}.
   *
   * @throws SQLException if the database is unusable or another machine took the seat first
   * @throws OperatorError with exit code 10 if the validator has been moved out of the database
   */
  public HeldSeat takeSeat(ValidatorId validator, SeatPoll seen) throws SQLException {
    return takeSeat(validator, seen, Optional.empty());
  }

  /** Takes the seat in order to sign, and records the takeover. */
  public HeldSeat takeSeat(ValidatorId validator, SeatWatch.Free claim) throws SQLException {
    return takeSeat(validator, claim.look(), Optional.of(claim));
  }

  private HeldSeat takeSeat(ValidatorId validator, SeatPoll seen, Optional<SeatWatch.Free> claim)
      throws SQLException {
    long epoch = seen.seat().epoch();
    var unused = macs(); // a command that cannot read the key must not disturb the holder

    Connection connection = takeSpareOrOpen();
    try {
      String query = "SELECT " + Seat.COLUMNS + " FROM seat WHERE server_id() = ?";
      List<Seat> now = Sql.queryRows(connection, query, Seat::of, seen.server());
      if (now.isEmpty()) {
        throw new SQLException("the database server has changed since the last poll");
      }
      requireActiveValidator(now.getFirst(), validator.hex());
      Optional<String> missing = Sessions.findMissingPrivilege(connection);
      if (missing.isPresent()) {
        throw DatabaseFailures.unsuitableError(missing.get());
      }
      terminateHolderSessions(connection, epoch);
      return bindSessionToSeat(
          connection, assignSeat(connection, epoch, validator.hex(), machine(), claim));
    } catch (SQLException | RuntimeException e) {
      closeQuietly(connection);
      throw e;
    }
  }

  /** Makes the session that has won the seat its holder. It never serves another epoch. */
  private HeldSeat bindSessionToSeat(Connection connection, Seat taken) throws SQLException {
    try {
      Sessions.bindToSeat(connection, taken);
    } catch (SQLException e) {
      markAbandoned(taken);
      throw e;
    }
    HeldSeat held = new HeldSeat(connection, taken, macs());
    held.whenLost().thenRun(() -> markAbandoned(taken));
    return held;
  }

  /** Records that no process of this machine uses a seat any more. */
  void markAbandoned(Seat seat) {
    abandoned = seat.fencingToken();
  }

  /**
   * Ends the session of a seat that this machine has lost. After a timeout, the server may keep it
   * open, and all machines would take this one for a live holder.
   */
  void endAbandonedSession(Connection connection, SeatPoll poll) throws SQLException {
    if (poll.connected() && poll.seat().fencingToken().equals(abandoned)) {
      terminateHolderSessions(connection, poll.seat().epoch());
    }
  }

  public Overview readOverview() throws SQLException {
    try (Connection connection = openSession()) {
      return Overview.read(connection, new Heartbeats(MonotonicClock.system()));
    }
  }

  /**
   * Reads the current state of the seat (the right to sign for the validator). If this machine's
   * local files show that the database has lost data, first marks the database as rolled back,
   * which pauses signing. While signing is paused, reports this machine's last signatures.
   */
  public SeatPoll pollAndDetectRollback(HomeLayout home) throws SQLException {
    try (Connection connection = openSession()) {
      SeatPoll look = detectRollbackAndReport(connection, home, "");
      if (!look.seat().doubt().exists()) {
        return look;
      }
      // A killed process has kept the machine's name, so report in its place.
      Optional<String> killed =
          watchAndFindIfDown(connection, machine())
              .map(MachineRow::process)
              .filter(id -> !id.isEmpty());
      return killed.isPresent() ? detectRollbackAndReport(connection, home, killed.get()) : look;
    }
  }

  private SeatPoll detectRollbackAndReport(Connection connection, HomeLayout home, String process)
      throws SQLException {
    return createSeatWatch(home)
        .detectRollbackAndReport(
            new MachineSession(connection, machine(), process), failsOverSynchronously());
  }

  /**
   * Pauses signing until the machines have reported their last signatures, and reports those of
   * this machine. Earlier reports no longer count.
   */
  public SeatPoll pauseSigning(HomeLayout home, String reason) throws SQLException {
    try (Connection connection = openSession()) {
      MachineSession session = new MachineSession(connection, machine(), "");
      createSeatWatch(home).pauseSigning(session, session.pollSeat(), reason);
    }
    return pollAndDetectRollback(home);
  }

  /**
   * Like {@link #pollAndDetectRollback}, but also pauses signing on a server that has not been
   * checked for lost writes. A command must call this before it relies on the signatures in the
   * database.
   */
  public SeatPoll pollAndPauseIfUnchecked(HomeLayout home) throws SQLException {
    SeatPoll look = pollAndDetectRollback(home);
    return look.isServerCheckedForRollback() || look.seat().doubt().exists()
        ? look
        : pauseSigning(home, SeatWatch.UNWITNESSED);
  }

  private SeatWatch createSeatWatch(HomeLayout home) {
    return new SeatWatch(this, new FileDisk(), home, MonotonicClock.system(), line -> {});
  }

  /** Fails unless the database holds a validator that has not been moved out of it. */
  public void requireInUse() throws SQLException {
    try (Connection connection = openSession()) {
      Seat seen = readSeat(connection);
      requireActiveValidator(seen, seen.validator());
    }
  }

  /**
   * Adds a machine to the list of machines, so that every later backup names it. Returns false if
   * the name was already listed.
   */
  boolean registerMachine(String machine) throws SQLException {
    try (Connection connection = openSession()) {
      return SigningRecovery.registerMachines(connection, List.of(machine)) > 0;
    }
  }

  /** Reads the seat without comparing the database with a home. */
  public SeatPoll pollSeat() throws SQLException {
    try (Connection connection = openSession()) {
      return SeatPoll.read(connection);
    }
  }

  /**
   * Takes the seat (the right to sign for the validator) away from the machine that has it, and
   * reserves it for {@code machine} for a few seconds. If {@code machine} is empty, any machine may
   * take the seat.
   *
   * @param epoch the seat's change counter, as the caller last read it
   * @throws SQLException if the seat has changed hands since that read
   */
  public void offerSeat(long epoch, String machine) throws SQLException {
    updateSeatOrThrow(OFFER, machine, epoch);
  }

  /**
   * Returns true if the database stores the data of {@code validator}, and false if it stores no
   * validator's data yet.
   *
   * @throws SQLException also if the database belongs to a different validator
   */
  public boolean hasValidator(ValidatorId validator) throws SQLException {
    try (Connection connection = openSession()) {
      Seat seen = readSeat(connection);
      if (!seen.validator().isEmpty()) {
        requireActiveValidator(seen, validator.hex());
      }
      return !seen.validator().isEmpty();
    }
  }

  /** Fails with exit code 2 if the database already stores a validator's data. */
  void requireEmpty() throws SQLException {
    try (Connection connection = openSession()) {
      requireEmpty(readSeat(connection));
    }
  }

  private void requireEmpty(Seat seen) {
    if (!seen.validator().isEmpty()) {
      throw OperatorError.usage(
          lenientFormat(
              "database %s already holds validator %s. Use an empty database.",
              settings.database(), seen.validator()));
    }
  }

  /**
   * Writes a validator's signing files and journal into an empty database, in one transaction.
   *
   * @throws OperatorError if the database already stores a validator's data
   */
  void importValidator(ValidatorId validator, Consumer<HeldSeat> filling) throws SQLException {
    try (Connection connection = openSession()) {
      Seat seen = readSeat(connection);
      requireEmpty(seen);
      Seat taken = assignSeat(connection, seen.epoch(), "", settings.machine(), Optional.empty());
      try (HeldSeat seat = bindSessionToSeat(connection, taken)) {
        // The session is idle while the local files are read.
        seat.execute("SET idle_in_transaction_session_timeout = '60s'");
        seat.execute("BEGIN");
        filling.accept(seat);
        seat.run(
            session -> assignSeat(session, taken.epoch(), validator.hex(), "", Optional.empty()));
        seat.execute("COMMIT");
      }
    }
  }

  void requireActiveValidator(Seat seen, String validator) throws SQLException {
    requireNoOtherValidator(seen, validator);
    seen.requireNotHalted();
    if (seen.validator().isEmpty()) {
      throw DatabaseFailures.unsuitableError(
          "database "
              + settings.database()
              + " holds no validator. Restore it from a backup, or run 'adn cluster init' if the cluster is new.");
    }
  }

  void requireNoOtherValidator(Seat seen, String validator) throws SQLException {
    if (!seen.validator().isEmpty() && !seen.validator().equals(validator)) {
      throw DatabaseFailures.unsuitableError(
          lenientFormat(
              "database %s: found validator %s, expected %s",
              settings.database(), seen.validator(), validator));
    }
  }

  /**
   * Marks the database as rolled back. No machine may sign until the lost signatures are recovered.
   */
  static void markRolledBack(Connection connection, Seat seen, long epoch, String reason)
      throws SQLException {
    Sql.execute(
        connection,
        "UPDATE seat SET epoch = greatest(epoch, ?) + 1, holder = '', token = '', doubt = ?,"
            + " doubted = greatest(epoch, ?) + 1, complete = false WHERE epoch = ?",
        epoch,
        reason,
        epoch,
        seen.epoch());
  }

  /**
   * Returns the last signatures that each of the validator's machines has reported since a database
   * rollback was detected. They show which signatures the database has lost.
   */
  public SigningRecovery readRecovery() throws SQLException {
    try (Connection connection = openSession()) {
      return SigningRecovery.read(connection);
    }
  }

  /**
   * Lets recovery from a database rollback finish although some of the validator's machines have
   * not reported their last signatures. It records the operator's confirmation that those machines
   * signed nothing newer than what is known.
   */
  public void waiveMissingReports(Seat seen) throws SQLException {
    updateSeatOrThrow(
        "UPDATE seat SET epoch = epoch + 1, complete = true, server = server_id() WHERE epoch = ?",
        seen.epoch());
  }

  private void updateSeatOrThrow(String update, Object... values) throws SQLException {
    try (Connection connection = openSession()) {
      if (Sql.execute(connection, update, values) == 0) {
        throw new SQLException("another machine has taken the seat in the meantime");
      }
    }
  }

  public static Seat readSeat(Connection connection) throws SQLException {
    return Sql.queryRows(connection, "SELECT " + Seat.COLUMNS + " FROM seat", Seat::of).stream()
        .findFirst()
        .orElseThrow(
            () ->
                DatabaseFailures.unsuitableError(
                    "the table adn.seat is empty. Restore the database."));
  }

  /**
   * Terminates the database sessions of the machine that signed for the validator during {@code
   * epoch}. If that machine was paused in the middle of a write, its locks would block the machine
   * that takes over.
   */
  private static void terminateHolderSessions(Connection connection, long epoch)
      throws SQLException {
    Sql.execute(connection, "SELECT end_sessions(?)", epoch);
  }

  /**
   * Assigns the seat (the right to sign) to the machine named {@code holder}, and increments the
   * seat's epoch counter. This is a compare-and-set: it fails if the counter no longer equals
   * {@code epoch}.
   */
  private static Seat assignSeat(
      Connection connection,
      long epoch,
      String validator,
      String holder,
      Optional<SeatWatch.Free> claim)
      throws SQLException {
    byte[] token = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(token);
    int strikes = claim.map(SeatWatch.Free::strikes).orElse(-1);
    List<Object> values =
        new ArrayList<>(
            List.of(HexFormat.of().formatHex(token), holder, validator, strikes, epoch));
    if (claim.isPresent()) {
      // A machine that is behind will catch up as the holder, so it tries the highest known
      // heights.
      values.add(MachineRow.toJson(claim.get().look().highestPerChain(MachineRow::heights)));
      values.add(claim.get().reason());
    }
    return Sql.queryRows(connection, claim.isPresent() ? CLAIM : RAISE, Seat::of, values.toArray())
        .stream()
        .findFirst()
        .orElseThrow(
            () -> new SQLException("another machine has taken the seat after epoch " + epoch));
  }
}
