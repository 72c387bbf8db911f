package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;

/**
 * The seat (the right to sign for the validator) and the machines, read in one statement. It
 * contains no timestamp.
 *
 * @param now the database's current state, which is compared with earlier polls to detect a
 *     rollback
 * @param stored the rows behind the positions in {@code now}
 * @param server identifies the running database server; a server started from a copy of the data
 *     has a different value
 * @param synchronous whether commits wait for a standby. The other settings that could prevent that
 *     make the database refuse signatures.
 * @param offered the machine for which a free seat is reserved, or empty
 * @param connected whether the session with which the holder signs is open
 * @param strikes the number of recent takeovers from holders that seemed to make no progress
 */
public record SeatPoll(
    Seat seat,
    RollbackDetector now,
    List<StoredPosition> stored,
    String server,
    Checked checked,
    boolean synchronous,
    String offered,
    boolean connected,
    int strikes,
    List<MachineRow> machines) {
  /**
   * Where the data of the last checked server ends. Heartbeats on an unchecked server do not change
   * this.
   *
   * @param server the server on which the seat was last taken
   * @param millis for how long each machine has sent heartbeats to checked servers, by its own
   *     monotonic clock
   */
  public record Checked(String server, Map<String, Long> millis) {}

  /** Selects the lines for {@link StoredPosition#parse}. */
  private static final String POSITIONS =
      "SELECT coalesce(string_agg(concat_ws(' ', name, position, encode(coalesce(mac, ''), 'hex'), encode("
          + SharedStore.PIECE_HASHES_OF_FILE
          + ", 'hex')), E'\\n' ORDER BY name), '') FROM file WHERE position IS NOT NULL";

  private static final String QUERY =
      "SELECT "
          + Seat.COLUMNS
          + ", ("
          + POSITIONS
          + ") AS signed"
          + """
          , server_system(), server_timeline(), server_wal(), server_id(), offered, strikes,
            seat_connected(epoch), current_setting('synchronous_standby_names') <> '' AS synchronous,
            (SELECT json_build_object('server', seat.server, 'millis',
              coalesce(jsonb_object_agg(name, checked_millis), '{}')) FROM machine) AS checked,
            (SELECT coalesce(json_agg(machine ORDER BY name), '[]') FROM machine) AS machines
          FROM seat
          """;

  static SeatPoll read(Connection open) throws SQLException {
    return Sql.queryRow(open, QUERY, SeatPoll::of);
  }

  private static SeatPoll of(ResultSet row) throws SQLException {
    Seat seat = Seat.of(row);
    List<MachineRow> machines =
        List.of(MachineRow.parse(row.getString("machines"), MachineRow[].class));
    List<StoredPosition> stored =
        row.getString("signed")
            .lines()
            .flatMap(text -> StoredPosition.parse(text).stream())
            .toList();
    List<String> signed = stored.stream().map(StoredPosition::formatLine).toList();
    if (Math.max(signed.size(), machines.size()) > RollbackDetector.MAX) {
      throw new SQLException(
          "it lists more than " + RollbackDetector.MAX + " machines or signing states");
    }
    return new SeatPoll(
        seat,
        new RollbackDetector(
            row.getString("server_system"),
            row.getString("server_timeline"),
            seat.epoch(),
            row.getLong("server_wal"),
            signed,
            machines.stream().map(MachineRow::name).toList()),
        stored,
        row.getString("server_id"),
        MachineRow.parse(row.getString("checked"), Checked.class),
        row.getBoolean("synchronous"),
        Sql.toPrintable(row.getString("offered")),
        row.getBoolean("seat_connected"),
        row.getInt("strikes"),
        machines);
  }

  /** Returns whether the server has passed a check for lost writes since it started. */
  public boolean isServerCheckedForRollback() {
    return checked.server().equals(server);
  }

  Optional<MachineRow> findMachine(String name) {
    return machines.stream().filter(row -> row.name().equals(name)).findFirst();
  }

  Optional<MachineRow> holder() {
    return findMachine(seat.holder());
  }

  /** Returns, for each chain, the highest value that any machine has reported. */
  Map<String, Long> highestPerChain(Function<MachineRow, Map<String, Long>> column) {
    Map<String, Long> highest = new TreeMap<>();
    machines.forEach(
        row ->
            column.apply(row).forEach((chain, height) -> highest.merge(chain, height, Math::max)));
    return highest;
  }

  /** Returns the other machines that have this node key and have not stopped cleanly. */
  List<String> othersWithNodeKey(String name, PublicKey nodeKey) {
    return machines.stream()
        .filter(row -> !row.name().equals(name) && !row.process().isEmpty())
        .filter(row -> row.nodeKey().equals(nodeKey.hex()))
        .map(MachineRow::name)
        .toList();
  }
}
