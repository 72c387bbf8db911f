package org.alphadelta.cluster;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The seat while this machine holds it: one database session under one epoch. After the first
 * failure of any kind its outcome is unknown, so nothing is written or read under this epoch again;
 * a new epoch begins with a new session.
 */
public final class HeldSeat implements AutoCloseable {
  private final Connection connection;
  private final Seat seat;
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private boolean closed;

  HeldSeat(Connection connection, Seat seat) {
    this.connection = connection;
    this.seat = seat;
  }

  /** One statement, or several reads. */
  interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  public Seat seat() {
    return seat;
  }

  /** Completes with the reason when the seat is lost. */
  public CompletionStage<String> lost() {
    return lost.copy();
  }

  /**
   * Works in this session.
   *
   * @throws SeatLost when that fails, or anything before it did
   */
  synchronized <T> T run(Work<T> work) {
    if (closed) {
      throw new SeatLost(lost.getNow("given up"));
    }
    try {
      T result = work.on(connection);
      // A commit that a standby never confirmed is reported as a warning and a success.
      if (connection.getWarnings() != null) {
        throw connection.getWarnings();
      }
      return result;
    } catch (SQLException e) {
      throw lose(String.valueOf(e.getMessage()));
    }
  }

  /** Ends this epoch because a session of it has failed; returns what to throw. */
  public SeatLost lose(String why) {
    String reason = why.lines().findFirst().orElse("");
    close();
    lost.complete(reason);
    return new SeatLost(reason);
  }

  /**
   * Asks the database whether this machine still holds the seat; returns whether an operator wants
   * another one to have it.
   */
  public boolean check() {
    return run(
        session -> {
          try (var query = session.createStatement();
              var row =
                  query.executeQuery(
                      "SELECT epoch || ':' || token = current_setting('adn.seat'), epoch, holder,"
                          + " EXISTS (SELECT FROM machine WHERE follows = epoch) FROM seat")) {
            if (!row.next() || !row.getBoolean(1)) {
              throw new SQLException(
                  "the seat is at epoch " + row.getLong(2) + " and held by " + row.getString(3));
            }
            return row.getBoolean(4);
          }
        });
  }

  /** Leaves the seat to the machine that an operator has named, or to whichever asks first. */
  public void giveUp() {
    run(
        session -> {
          try (var update =
              session.prepareStatement(
                  "UPDATE seat SET epoch = epoch + 1, holder = '', offered = coalesce((SELECT"
                      + " min(name) FROM machine WHERE follows = epoch), ''), taken_at ="
                      + " clock_timestamp() WHERE epoch = ?")) {
            update.setLong(1, seat.epoch());
            return update.executeUpdate();
          }
        });
  }

  /**
   * Ends this epoch because the database has forgotten a signature.
   *
   * @throws SeatLost always
   */
  SeatLost doubt(String reason) {
    run(
        session -> {
          // The database may have forgotten this machine, too, and has to wait for what it tells.
          SigningRecovery.name(session, List.of(seat.holder()));
          Database.doubt(session, seat, seat.epoch(), reason);
          return true;
        });
    return lose(reason);
  }

  /** Gives the seat up after everything that was signed is in the database again. */
  void trust() {
    run(
        session -> {
          try (var update =
              session.prepareStatement(
                  "UPDATE seat SET epoch = epoch + 1, holder = '', doubt = '', complete = false,"
                      + " trusted = epoch + 1 WHERE epoch = ?")) {
            update.setLong(1, seat.epoch());
            return update.executeUpdate();
          }
        });
  }

  /** Keeps every machine from the seat for good. */
  void halt(String reason) {
    run(
        session -> {
          try (var update =
              session.prepareStatement(
                  "UPDATE seat SET epoch = epoch + 1, holder = '', halted = ?")) {
            update.setString(1, reason);
            return update.executeUpdate();
          }
        });
  }

  @Override
  public synchronized void close() {
    closed = true;
    Database.close(connection);
  }
}
