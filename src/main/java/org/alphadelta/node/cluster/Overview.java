package org.alphadelta.node.cluster;

import com.google.common.collect.ImmutableSortedMap;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.root.SeatStatus;

/**
 * The status of a clustered validator: the seat (the right to sign), every known machine, and the
 * database settings that affect durability.
 *
 * @param since when the seat was last taken or released, by the database's clock
 * @param warnings the warnings with which the server greets a session
 * @param takeovers the latest takeovers, newest first
 */
public record Overview(
    Seat seat,
    Instant since,
    List<Machine> machines,
    Map<String, String> settings,
    Signing signing,
    Replication replication,
    List<String> warnings,
    List<SeatStatus.Takeover> takeovers) {
  /**
   * The maximum number of blocks by which a standby machine may be behind the signing machine and
   * still count as up to date. It could fetch that many blocks quickly in a failover.
   */
  private static final long MAX_LAG = 100;

  private static final String MACHINES =
      """
      SELECT name, CASE WHEN isfinite(seen_at) THEN abs(extract(epoch FROM wall_clock() - seen_at)) ELSE -1 END,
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
   * @param trouble why it must not sign or is not ready to take over, or empty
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
      boolean keepsUp) {

    /** Returns why a running machine is not ready, or no reason if it is. */
    public List<String> whyNotReady() {
      List<String> reasons = new ArrayList<>();
      if (!trouble.isEmpty()) {
        reasons.add(trouble);
      }
      if (!joined) {
        reasons.add("it has not found the other machines");
      }
      if (!keepsUp) {
        reasons.add("it is more than " + MAX_LAG + " blocks behind");
      }
      return reasons;
    }
  }

  /**
   * Reads the status in an open session. It takes three seconds to find that a machine is silent.
   */
  public static Overview read(Connection open, Heartbeats heartbeats) throws SQLException {
    List<String> warnings = new ArrayList<>();
    for (SQLWarning next = open.getWarnings(); next != null; next = next.getNextWarning()) {
      warnings.add(String.valueOf(next.getMessage()));
    }
    Replication replication = Replication.read(open);
    SeatPoll poll = heartbeats.pollUntilLivenessKnown(open, any -> true);
    List<Machine> machines = Sql.queryRows(open, MACHINES, row -> parseMachine(row, heartbeats));
    var settings =
        Sql.queryRows(open, SETTINGS, row -> Map.entry(row.getString(1), row.getString(2)));
    long since =
        Sql.queryRow(
            open,
            "SELECT floor(extract(epoch FROM taken_at))::bigint FROM seat",
            row -> row.getLong(1));
    return new Overview(
        poll.seat(),
        Instant.ofEpochSecond(since),
        machines,
        ImmutableSortedMap.copyOf(settings),
        Signing.read(open, heartbeats),
        replication,
        warnings,
        MachineSession.readTakeovers(open));
  }

  private static Machine parseMachine(ResultSet row, Heartbeats heartbeats) throws SQLException {
    boolean runs = row.getBoolean(3) && heartbeats.mayBeRunning(row.getString(1));
    return new Machine(
        row.getString(1),
        row.getDouble(2),
        runs,
        runs && row.getBoolean(4),
        row.getString(5),
        row.getLong(6),
        row.getLong(7) <= MAX_LAG);
  }

  /** Returns whether a machine holds the seat and signatures are being stored. */
  public boolean isSigning(Machine machine) {
    return holdsSeat(machine) && whyNotSigning().isEmpty();
  }

  /** Returns whether a machine is running and holds the seat. It may still be unable to sign. */
  public boolean holdsSeat(Machine machine) {
    return machine.runs() && machine.name().equals(seat.holder());
  }

  /** Returns why the validator signs nothing, or empty if it signs. */
  public Optional<String> whyNotSigning() {
    if (!seat.halted().isEmpty()) {
      return Optional.of("the seat is halted");
    } else if (seat.validator().isEmpty()) {
      return Optional.of("the database holds no validator");
    } else if (seat.doubt().exists()) {
      return Optional.of("the database may have lost signatures. Run 'adn cluster recover'.");
    } else if (replication.stalled()) {
      return replication.describeStall();
    }
    return describeHolderTrouble()
        .or(signing::describeOverdue)
        .map(why -> signing.obstacles().isEmpty() ? why : why + "; " + signing.obstacles());
  }

  private Optional<String> describeHolderTrouble() {
    if (machines.stream().noneMatch(Machine::runs)) {
      return Optional.of("no machine is running, or none can write to the database");
    } else if (seat.holder().isEmpty()) {
      return Optional.of("no machine holds the seat");
    }
    Optional<Machine> holder = machines.stream().filter(this::holdsSeat).findFirst();
    if (holder.isEmpty()) {
      return Optional.of(seat.holder() + " holds the seat, but is not running");
    } else if (!signing.holderConnected()) {
      return Optional.of(seat.holder() + " has lost the database session in which it signed");
    }
    return holder.map(Machine::trouble).filter(trouble -> !trouble.isEmpty());
  }
}
