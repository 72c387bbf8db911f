package org.alphadelta.cluster;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the machines of a validator remember to have signed, while its database may have forgotten
 * some of it. Every signature that left a machine is in that machine's own files.
 *
 * @param database the last signatures that the database has
 * @param told the same of each machine that has looked since the doubt began
 * @param silent the others
 */
public record SigningRecovery(
    Seat seat, List<String> database, SortedMap<String, List<String>> told, List<String> silent) {
  public SigningRecovery {
    database = List.copyOf(database);
    told = new TreeMap<>(told);
    silent = List.copyOf(silent);
  }

  static SigningRecovery of(Connection open) throws SQLException {
    SeatPoll now = SeatPoll.at(open, "");
    SortedMap<String, List<String>> told = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    try (Statement query = open.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT name, doubted, signed, told_to = pg_postmaster_start_time() FROM machine"
                    + " ORDER BY name")) {
      while (row.next()) {
        if (row.getBoolean(4) && row.getLong(2) == now.seat().doubt().since()) {
          told.put(row.getString(1), RollbackDetector.lines(row.getString(3)));
        } else {
          silent.add(row.getString(1));
        }
      }
    }
    return new SigningRecovery(now.seat(), now.now().signed(), told, silent);
  }

  /** Whether nothing can be missing that is in no file that was looked at. */
  public boolean isComplete() {
    return silent.isEmpty() || seat.doubt().complete();
  }

  /** Whether the database has all that any of the machines remembers. */
  boolean isWhole() {
    return missing().values().stream().allMatch(Map::isEmpty);
  }

  /** Whether a machine is to bring back what it remembers, or to end the doubt. */
  boolean needs(String machine) {
    return isComplete() && (isWhole() || !missing().getOrDefault(machine, Map.of()).isEmpty());
  }

  /** By machine, the signatures that the database does not have. */
  public Map<String, Map<String, String>> missing() {
    Map<String, String> known = RollbackDetector.newest(List.of(database));
    Map<String, Map<String, String>> missing = new LinkedHashMap<>();
    told.forEach((machine, signed) -> missing.put(machine, later(signed, known)));
    return missing;
  }

  /** Of some signatures, those that only a silent machine can have made; by sign-state. */
  public Map<String, String> unaccounted(List<String> seen) {
    Map<String, String> known =
        RollbackDetector.newest(
            Stream.concat(Stream.of(database), told.values().stream()).toList());
    return later(seen, known);
  }

  private static Map<String, String> later(List<String> signed, Map<String, String> known) {
    Map<String, String> later = new TreeMap<>(RollbackDetector.newest(List.of(signed)));
    later.entrySet().removeIf(e -> known.getOrDefault(e.getKey(), "").compareTo(e.getValue()) >= 0);
    return later;
  }

  /** Tells what a machine remembers, and which machines it knows of. */
  static boolean tell(
      MachineSession session, long doubt, List<String> signed, List<String> machines)
      throws SQLException {
    name(session.open(), machines);
    try (PreparedStatement told =
        session
            .open()
            .prepareStatement(
                "UPDATE machine SET signed = ?, doubted = ?, told_to = pg_postmaster_start_time()"
                    + " WHERE name = ? AND process = ?")) {
      told.setString(1, String.join("\n", signed));
      told.setLong(2, doubt);
      told.setString(3, session.name());
      told.setString(4, session.process());
      return told.executeUpdate() == 1;
    }
  }

  /** Names machines that have to tell what they remember. */
  static void name(Connection open, List<String> machines) throws SQLException {
    try (PreparedStatement known =
        open.prepareStatement("INSERT INTO machine (name) VALUES (?) ON CONFLICT DO NOTHING")) {
      for (String name : machines) {
        known.setString(1, name);
        known.executeUpdate();
      }
    }
  }
}
