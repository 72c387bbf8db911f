package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The database's evidence of whether a clustered validator signs. All times are in seconds, by the
 * database's clock.
 *
 * @param secondsAgo the age of the last signature on any chain; empty if there was none
 * @param heldSeconds the time since the seat was last taken or released
 * @param intervalSeconds Alpha's block interval, as the machines report it
 * @param holderConnected whether the session with which the holder signs is open
 * @param obstacles what may keep the machines from signing, or empty
 */
public record Signing(
    Optional<Double> secondsAgo,
    double heldSeconds,
    double intervalSeconds,
    boolean holderConnected,
    String obstacles) {
  /** A signature is overdue after this many block intervals plus {@link #GRACE_SECONDS}. */
  private static final int INTERVALS = 3;

  /** The time that a round without a proposal may add. */
  private static final int GRACE_SECONDS = 5;

  private static final String QUERY =
      """
      SELECT signature_age(), abs(extract(epoch FROM wall_clock() - taken_at)),
        (SELECT block_interval_millis / 1000.0 FROM machine WHERE name = holder), seat_connected(epoch)
      FROM seat
      """;

  private static final String OBSTACLES =
      "SELECT name, obstacle FROM machine, seat WHERE obstacle <> '' AND holder IN (name, '') ORDER BY name";

  static Signing read(Connection open, Heartbeats heartbeats) throws SQLException {
    Stream<String> reported =
        Sql.queryRows(open, OBSTACLES, row -> Map.entry(row.getString(1), row.getString(2)))
            .stream()
            .filter(one -> heartbeats.mayBeRunning(one.getKey()))
            .map(one -> Sql.toPrintable(one.getKey() + " " + one.getValue()));
    String obstacles =
        Stream.concat(reported, Sessions.findMissingPrivilege(open).stream())
            .collect(Collectors.joining("; "));
    return Sql.queryRow(
        open,
        QUERY,
        row ->
            new Signing(
                row.getObject(1) == null ? Optional.empty() : Optional.of(row.getDouble(1)),
                row.getDouble(2),
                row.getDouble(3),
                row.getBoolean(4),
                obstacles));
  }

  /** Returns a sentence if a signature is overdue. The first one is due after one interval. */
  Optional<String> describeOverdue() {
    if (secondsAgo.isEmpty()) {
      return heldSeconds < intervalSeconds
          ? Optional.empty()
          : Optional.of("the cluster has not signed yet");
    }
    if (secondsAgo.get() <= INTERVALS * intervalSeconds + GRACE_SECONDS) {
      return Optional.empty();
    }
    return Optional.of(
        obstacles.isEmpty()
            ? "a signature is overdue. The chain may lack a quorum, or the holder may be catching up; run 'adn status' there."
            : "a signature is overdue");
  }
}
