package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.alphadelta.core.PublicText;
import org.alphadelta.storage.disk.Underway;

/**
 * The database session through which this machine holds the seat, the exclusive right to sign for a
 * clustered validator. Each time a machine takes the seat, it gets a new number, the epoch. After
 * any failure the outcome of the last write is unknown, so the session is closed and its epoch is
 * never used again.
 *
 * <pre>
 * held -> closed   by close(), or by lose() after a failed statement or doubt()
 * held -> revoked  by giveUp(), trust(), halt(), or another machine's takeover
 * revoked -> closed  when the database refuses the next write or check()
 * </pre>
 *
 * <p>Closed is final. Taking the seat again creates a new instance with a higher epoch.
 */
public final class HeldSeat implements AutoCloseable {
  private final Connection connection;
  private final Seat seat;
  private final RowMacs macs;
  private final CompletableFuture<PublicText> lost = new CompletableFuture<>();
  private boolean closed;

  HeldSeat(Connection connection, Seat seat, RowMacs macs) {
    this.macs = macs;
    this.connection = connection;
    this.seat = seat;
  }

  /**
   * SQL to run in the signing machine's database session. It must be either a single write
   * statement or any number of reads.
   */
  interface Work<T> {
    T runOn(Connection connection) throws SQLException;
  }

  RowMacs macs() {
    return macs;
  }

  /** Closes this session because a row has failed its check. Returns the exception to throw. */
  SeatLost closeOnForgery(String row) {
    return closeAsLost(RowMacs.FORGERY.withDetails(row + " " + RowMacs.FAILS));
  }

  public Seat seat() {
    return seat;
  }

  /** Returns a stage that completes with the reason when the seat (the right to sign) is lost. */
  public CompletionStage<PublicText> whenLost() {
    return lost.copy();
  }

  /** Returns the reason if the seat is known to be lost. Does not ask the database. */
  public Optional<PublicText> whyLost() {
    return lost.isDone() ? Optional.of(lost.join()) : Optional.empty();
  }

  /**
   * Runs SQL in this database session. Any failure closes the session, and this machine loses the
   * right to sign.
   *
   * @throws SeatLost if this call or an earlier call has failed
   */
  <T> T run(Work<T> work) {
    try (Underway waiting = Underway.beginRemoteCall()) {
      return runSynchronized(work);
    }
  }

  private synchronized <T> T runSynchronized(Work<T> work) {
    if (closed) {
      throw new SeatLost(lost.getNow(PublicText.of("this machine has released it")));
    }
    try {
      T result = work.runOn(connection);
      Replication.requireConfirmed(connection.getWarnings());
      connection.clearWarnings();
      return result;
    } catch (SQLException e) {
      throw closeAsLost(DatabaseFailures.describeLoss(e));
    }
  }

  /** Runs one statement like {@link #run}, and returns the number of changed rows. */
  int execute(String sql, Object... values) {
    return run(session -> Sql.execute(session, sql, values));
  }

  /** Runs one query like {@link #run}. */
  <T> List<T> queryRows(String sql, Sql.Row<T> read, Object... values) {
    return run(session -> Sql.queryRows(session, sql, read, values));
  }

  /**
   * Closes this database session after a failure, so that this machine can no longer sign until it
   * takes the seat (the right to sign) again. Returns the exception for the caller to throw.
   */
  public SeatLost closeAsLost(PublicText why) {
    PublicText reason = why.withDetails(why.detailed().lines().findFirst().orElse(""));
    close();
    lost.complete(reason);
    return new SeatLost(reason);
  }

  /**
   * Verifies that this machine still holds the seat (the right to sign). Returns whether the
   * operator has asked to move it to another machine.
   */
  public boolean pollMoveRequest() {
    String query =
        "SELECT epoch || ':' || token = current_setting('adn.seat'), epoch, holder,"
            + " EXISTS (SELECT FROM machine WHERE follows = epoch) FROM seat";
    return run(session -> Sql.queryRow(session, query, HeldSeat::requireHeldAndReadMoveRequest));
  }

  /** Asks the database like {@link #pollMoveRequest}, but does not throw. */
  public boolean isHeld() {
    try {
      pollMoveRequest();
      return true;
    } catch (SeatLost gone) {
      return false;
    }
  }

  private static boolean requireHeldAndReadMoveRequest(ResultSet row) throws SQLException {
    if (!row.getBoolean(1)) {
      throw new SQLException(
          "the seat is at epoch "
              + row.getLong(2)
              + " and held by "
              + Sql.toPrintable(row.getString(3)),
          DatabaseFailures.FENCED);
    }
    return row.getBoolean(4);
  }

  /** Returns the validator's other running machines. */
  public List<SeatHandoff.Standby> readStandbys(Predicate<String> runs) {
    return queryRows(
            "SELECT name, (follows = epoch) IS TRUE, trouble = '' FROM machine, seat"
                + " WHERE name <> holder AND process <> '' ORDER BY name",
            row ->
                new SeatHandoff.Standby(
                    Sql.toPrintable(row.getString(1)), row.getBoolean(2), row.getBoolean(3)))
        .stream()
        .filter(standby -> runs.test(standby.name()))
        .toList();
  }

  /** Releases the seat (the right to sign for the validator). Any machine may then take it. */
  public void release() {
    releaseTo(SeatHandoff.ANY);
  }

  /** Releases the seat, and reserves it for {@code machine} for a few seconds. */
  public void releaseTo(String machine) {
    execute(Database.OFFER, machine, seat.epoch());
  }

  /**
   * Marks the database as having lost a signature, which pauses signing on all of the validator's
   * machines. This machine also gives up the seat (the right to sign). Returns the exception for
   * the caller to throw.
   */
  SeatLost markRolledBack(String reason) {
    run(
        session -> {
          // The rollback may have removed this machine's row too. Restore it, so that recovery
          // waits for this machine's report.
          SigningRecovery.registerMachines(session, List.of(seat.holder()));
          Database.markRolledBack(session, seat, seat.epoch(), reason);
          return true;
        });
    return closeAsLost(PublicText.of("the database has lost a signature").withDetails(reason));
  }

  /**
   * Ends a rollback recovery, so that signing can resume, and releases the seat (the right to
   * sign). Call this once the database has all signatures again.
   */
  void markRecoveredAndRelease() {
    execute(
        "UPDATE seat SET epoch = epoch + 1, holder = '', doubt = '', complete = false,"
            + " trusted = epoch + 1 WHERE epoch = ?",
        seat.epoch());
  }

  /**
   * Permanently prevents every machine from taking the seat (the right to sign). This is called
   * when the validator's data is moved out of the database, back to a single machine.
   *
   * @throws SeatLost if the seat has changed hands, so that another machine may have signed
   */
  void haltPermanently(String reason) {
    String update =
        "UPDATE seat SET epoch = epoch + 1, holder = '', halted = ? WHERE epoch = ? AND token = ?";
    if (execute(update, reason, seat.epoch(), seat.token()) == 0) {
      throw closeAsLost(
          PublicText.of(
              "the seat has changed hands after epoch %s", PublicText.number(seat.epoch())));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    Database.closeQuietly(connection);
  }
}
