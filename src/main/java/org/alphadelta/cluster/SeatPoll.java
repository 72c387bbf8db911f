package org.alphadelta.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The result of reading the seat (the right to sign for the validator) from the database once.
 *
 * @param now the database's current state, which is compared with earlier polls to detect a
 *     rollback
 * @param server identifies the running database server; a server started from a copy of the data
 *     has a different value
 * @param continuity what is known about the change from the previous server to this one
 * @param synchronous whether commits wait for a standby. The other settings that could prevent that
 *     make the database refuse signatures.
 * @param running the number of the validator's machines that are running
 * @param free why this machine may take the seat, or empty if it may not
 */
public record SeatPoll(
    Seat seat,
    RollbackDetector now,
    String server,
    Continuity continuity,
    boolean synchronous,
    int running,
    Optional<String> free) {
  /** Whether the server can be relied on to have every write of the servers before it. */
  public enum Continuity {
    /** The seat has been taken on this server, so the server has passed a check. */
    CHECKED,
    /**
     * Not checked yet. The data of the previous server ends within three seconds of this machine's
     * last heartbeat there.
     */
    ENDS_WITH_OWN_HEARTBEAT,
    /** Not checked yet. The previous server went on without this machine. */
    UNKNOWN
  }

  /**
   * The query that decides whether the seat (the right to sign) is free. The seat is free if the
   * signing machine's database session has ended, or if its heartbeat is more than three seconds
   * old.
   *
   * <p>There are two grace periods of three seconds. One lets a machine that has just taken the
   * seat open its session. The other follows a start of the database server, and lets the machines
   * check for a rollback.
   */
  private static final String QUERY =
      "SELECT "
          + Seat.COLUMNS
          + """
          ,
            (SELECT system_identifier::text FROM pg_control_system()),
            left(pg_walfile_name(pg_current_wal_insert_lsn()), 8),
            pg_wal_lsn_diff(pg_current_wal_flush_lsn(), '0/0')::bigint,
            (SELECT string_agg(name || ' ' || position, E'\n' ORDER BY name) FROM file),
            (SELECT string_agg(name, E'\n' ORDER BY name) FROM machine),
            (SELECT count(*) FROM machine WHERE seen_at > clock_timestamp() - interval '3 s'),
            server_id(),
          CASE WHEN pg_postmaster_start_time() > clock_timestamp() - interval '3 s'
              AND EXISTS (SELECT FROM machine WHERE seen_at < pg_postmaster_start_time()) THEN NULL
            WHEN holder = '' AND offered = '' THEN 'no machine had it'
              WHEN holder = '' AND offered = ? THEN 'it was moved here'
              WHEN taken_at > clock_timestamp() - interval '3 s' THEN NULL
              WHEN holder = '' THEN offered || ' did not take it'
              WHEN NOT EXISTS (SELECT FROM pg_stat_activity
                WHERE datname = current_database() AND application_name = 'adn seat ' || epoch)
                THEN 'the session of ' || holder || ' had ended'
              WHEN NOT EXISTS (SELECT FROM machine
                WHERE name = holder AND seen_at > clock_timestamp() - interval '3 s')
                THEN holder || ' was silent'
            END,
            CASE WHEN seat.server = server_id() THEN 'CHECKED'
              WHEN (SELECT seen_at + interval '3 s' FROM machine WHERE name = ? AND server <> server_id())
                >= (SELECT max(seen_at) FROM machine WHERE server <> server_id() AND isfinite(seen_at))
                THEN 'ENDS_WITH_OWN_HEARTBEAT'
              ELSE 'UNKNOWN'
            END AS continuity,
            current_setting('synchronous_standby_names') <> '' AS synchronous
          FROM seat
          """;

  /**
   * Reads the state of the seat (the right to sign), including whether {@code machine} may take it
   * now.
   */
  static SeatPoll at(Connection open, String machine) throws SQLException {
    return Sql.row(open, QUERY, SeatPoll::of, machine, machine);
  }

  private static SeatPoll of(ResultSet row) throws SQLException {
    Seat seat = Seat.of(row);
    return new SeatPoll(
        seat,
        new RollbackDetector(
            row.getString(11),
            row.getString(12),
            seat.epoch(),
            row.getLong(13),
            lines(row, 14),
            lines(row, 15)),
        row.getString(17),
        Continuity.valueOf(row.getString("continuity")),
        row.getBoolean("synchronous"),
        row.getInt(16),
        Optional.ofNullable(row.getString(18)));
  }

  /** Returns whether the server has passed a check for lost writes since it started. */
  public boolean isChecked() {
    return continuity == Continuity.CHECKED;
  }

  private static List<String> lines(ResultSet row, int column) throws SQLException {
    return Optional.ofNullable(row.getString(column))
        .map(RollbackDetector::lines)
        .orElse(List.of());
  }
}
