package org.alphadelta.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.alphadelta.journal.AdminEvent;

/**
 * Records who moves or releases the seat. Those commands must work while no node answers, so they
 * leave a row for the next holder. A crash may journal a row twice, but cannot lose it.
 */
public final class SeatRequests {
  private SeatRequests() {}

  /** Call this before the request. {@code target} is a machine or {@link SeatHandoff#ANY}. */
  public static void add(Database database, long epoch, String caller, String target)
      throws SQLException {
    try (Connection open = database.watch()) {
      Sql.execute(
          open,
          "INSERT INTO seat_request VALUES (?, ?, ?, ?, wall_clock()) ON CONFLICT DO NOTHING",
          epoch,
          caller,
          database.machine(),
          target);
    }
  }

  /** Journals the requests of earlier epochs, without waiting for the write. */
  public static void journal(
      HeldSeat held, Function<List<AdminEvent>, CompletionStage<Boolean>> journal) {
    long epoch = held.seat().epoch();
    String query =
        "SELECT epoch, caller, machine, target, extract(epoch FROM asked_at)::bigint"
            + " FROM seat_request WHERE epoch < ? ORDER BY epoch, asked_at";
    List<AdminEvent> events =
        held.rows(query, row -> events(row, held.seat()), epoch).stream()
            .flatMap(List::stream)
            .toList();
    if (!events.isEmpty()) {
      var unused =
          journal
              .apply(events)
              .thenAccept(
                  isDurable -> {
                    if (isDurable) {
                      held.execute("DELETE FROM seat_request WHERE epoch < ?", epoch);
                    }
                  });
    }
  }

  private static List<AdminEvent> events(ResultSet row, Seat now) throws SQLException {
    String target = row.getString(4);
    boolean isRelease = target.equals(SeatHandoff.ANY);
    var request =
        new AdminEvent.AdminRequested(
            row.getString(2),
            row.getString(3),
            isRelease ? "release-seat" : "move-seat",
            (isRelease ? "" : "to " + target + ", ")
                + "at "
                + Instant.ofEpochSecond(row.getLong(5)),
            Optional.empty());
    // Freeing the seat takes one epoch, and taking it another.
    boolean isDone =
        now.epoch() == row.getLong(1) + 2 && (isRelease || target.equals(now.holder()));
    return List.of(request, request.ended(isDone ? AdminEvent.ACCEPTED : AdminEvent.UNKNOWN));
  }
}
