package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.alphadelta.core.log.LogCode;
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
    try (Connection open = database.openSession()) {
      long now =
          Sql.queryRow(
              open, "SELECT extract(epoch FROM wall_clock())::bigint", row -> row.getLong(1));
      Sql.execute(
          open,
          "INSERT INTO seat_request VALUES (?, ?, ?, ?, to_timestamp(?), ?) ON CONFLICT DO NOTHING",
          epoch,
          caller,
          database.machine(),
          target,
          now,
          database.macs().ofSeatRequest(epoch, caller, database.machine(), target, now));
    }
  }

  /**
   * Journals the requests of earlier epochs, without waiting for the write. A row without a valid
   * MAC is only logged.
   */
  public static void moveToJournal(
      HeldSeat held, Function<List<AdminEvent>, CompletionStage<Boolean>> journal) {
    long epoch = held.seat().epoch();
    String query =
        "SELECT epoch, caller, machine, target, extract(epoch FROM asked_at)::bigint, mac"
            + " FROM seat_request WHERE epoch < ? ORDER BY epoch, asked_at";
    List<List<AdminEvent>> rows =
        held.queryRows(
            query,
            row ->
                hasValidMac(row, held.macs()) ? toEvents(row, held.seat()) : List.<AdminEvent>of(),
            epoch);
    List<AdminEvent> events = rows.stream().flatMap(List::stream).toList();
    if (rows.contains(List.<AdminEvent>of())) {
      LogCode.CLUSTER_DATABASE.log("ignored a request for the seat that " + RowMacs.FAILS);
    }
    if (!rows.isEmpty()) {
      CompletionStage<Boolean> written =
          events.isEmpty() ? CompletableFuture.completedStage(true) : journal.apply(events);
      var unused =
          written.thenAccept(
              isDurable -> {
                if (isDurable) {
                  held.execute("DELETE FROM seat_request WHERE epoch < ?", epoch);
                }
              });
    }
  }

  private static boolean hasValidMac(ResultSet row, RowMacs macs) throws SQLException {
    byte[] expected =
        macs.ofSeatRequest(
            row.getLong(1),
            String.valueOf(row.getString(2)),
            String.valueOf(row.getString(3)),
            String.valueOf(row.getString(4)),
            row.getLong(5));
    return RowMacs.matches(expected, row.getBytes(6));
  }

  private static List<AdminEvent> toEvents(ResultSet row, Seat now) throws SQLException {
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
    return List.of(request, request.toOutcome(isDone ? AdminEvent.ACCEPTED : AdminEvent.UNKNOWN));
  }
}
