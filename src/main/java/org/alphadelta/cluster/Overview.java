package org.alphadelta.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The status of a clustered validator: the seat (the right to sign), every known machine, and the
 * database settings that affect durability.
 *
 * @param since when the seat was last taken or released, by the database's clock
 */
public record Overview(
    Seat seat, Instant since, List<Machine> machines, Map<String, String> settings) {
  /**
   * Seconds without a heartbeat after which a machine counts as down. Machines send four per
   * second.
   */
  private static final double SILENCE = 3;

  /**
   * The maximum number of blocks by which a standby machine may be behind the signing machine and
   * still count as up to date. It could fetch that many blocks quickly in a failover.
   */
  private static final long MAX_LAG = 100;

  private static final String MACHINES =
      """
      SELECT name, CASE WHEN isfinite(seen_at) THEN extract(epoch FROM clock_timestamp() - seen_at) ELSE -1 END,
        process <> '', joined, trouble,
        (SELECT greatest(0, max(value::bigint - coalesce((own.heights ->> key)::bigint, 0)))
          FROM seat JOIN machine signing ON signing.name = holder, jsonb_each_text(signing.heights)
         -- A machine that came later needs nothing of a chain that has ended.
         WHERE own.heights -> key IS NOT NULL OR EXISTS (SELECT FROM decided WHERE chain = key)),
        (SELECT max(value::bigint - coalesce((own.heights ->> key)::bigint, 0))
         FROM seat JOIN machine signing ON signing.name = holder, jsonb_each_text(signing.heights)
         WHERE own.heights -> key IS NOT NULL OR own.heights = '{}')
      FROM machine own ORDER BY name
      """;

  private static final String SETTINGS =
      "SELECT name, setting FROM pg_settings WHERE name IN ('server_version', 'fsync',"
          + " 'full_page_writes', 'synchronous_commit', 'synchronous_standby_names', 'ssl')";

  /**
   * The status of one machine of a clustered validator.
   *
   * @param secondsAgo the age of its last heartbeat, or negative if there was none
   * @param joined whether it has joined the Akka Cluster of the validator's machines
   * @param trouble why it must not sign, or empty if it may
   * @param lag the largest number of blocks by which it is behind the signing machine on any chain
   * @param keepsUp whether it is at most 100 blocks behind; chains that it does not have, such as
   *     those from before an upgrade, are ignored
   */
  public record Machine(
      String name,
      double secondsAgo,
      boolean runs,
      boolean joined,
      String trouble,
      long lag,
      boolean keepsUp) {}

  static Overview of(Connection open) throws SQLException {
    List<Machine> machines = new ArrayList<>();
    Map<String, String> settings = new TreeMap<>();
    try (Statement query = open.createStatement()) {
      for (ResultSet row = query.executeQuery(MACHINES); row.next(); ) {
        boolean runs = row.getBoolean(3) && row.getDouble(2) < SILENCE;
        machines.add(
            new Machine(
                row.getString(1),
                row.getDouble(2),
                runs,
                runs && row.getBoolean(4),
                row.getString(5),
                row.getLong(6),
                row.getLong(7) <= MAX_LAG));
      }
      for (ResultSet row = query.executeQuery(SETTINGS); row.next(); ) {
        settings.put(row.getString(1), row.getString(2));
      }
      ResultSet row = query.executeQuery("SELECT extract(epoch FROM taken_at)::bigint FROM seat");
      row.next();
      return new Overview(
          Database.seat(open), Instant.ofEpochSecond(row.getLong(1)), machines, settings);
    }
  }

  /**
   * Returns whether all machines are running, up to date and connected to each other, and one of
   * them is signing.
   */
  public boolean complete() {
    return !seat.doubt().exists()
        && machines.stream().allMatch(machine -> machine.joined() && machine.trouble().isEmpty())
        && machines.stream().allMatch(Machine::keepsUp)
        && machines.stream().anyMatch(this::signs);
  }

  public boolean signs(Machine machine) {
    return machine.runs() && machine.name().equals(seat.holder());
  }
}
