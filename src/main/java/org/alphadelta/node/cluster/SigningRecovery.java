package org.alphadelta.node.cluster;

import java.sql.Connection;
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
 * The last signatures that each machine of a clustered validator has reported after a database
 * rollback. A machine also writes each signature to its local files before sending it, so the
 * reports show which signatures the database has lost.
 *
 * @param database the last signatures in the database
 * @param told the last signatures of each machine that has reported
 * @param silent the machines that have not reported
 */
public record SigningRecovery(
    Seat seat, List<String> database, SortedMap<String, List<String>> told, List<String> silent) {
  public SigningRecovery {
    database = List.copyOf(database);
    told = new TreeMap<>(told);
    silent = List.copyOf(silent);
  }

  static SigningRecovery read(Connection open) throws SQLException {
    SeatPoll now = SeatPoll.read(open);
    SortedMap<String, List<String>> told = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    try (Statement query = open.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT name, doubted, signed, told_to = server_id() FROM machine"
                    + " ORDER BY name")) {
      while (row.next()) {
        if (row.getBoolean(4) && row.getLong(2) == now.seat().doubt().since()) {
          told.put(row.getString(1), RollbackDetector.parsePositionLines(row.getString(3)));
        } else {
          silent.add(row.getString(1));
        }
      }
    }
    return new SigningRecovery(now.seat(), now.now().signed(), told, silent);
  }

  /**
   * Returns whether recovery from a database rollback has all the reports that it needs. That is so
   * if every machine has reported its last signatures, or if the operator has chosen to continue
   * without the missing reports.
   */
  public boolean hasEnoughReports() {
    return silent.isEmpty() || seat.doubt().complete();
  }

  /**
   * Returns whether the database contains every signature that the validator's machines have
   * reported since the rollback.
   */
  boolean hasAllReportedSignatures() {
    return lostPositionsByMachine().values().stream().allMatch(Map::isEmpty);
  }

  /**
   * Returns whether {@code machine} has work to do now in the recovery from a database rollback. No
   * machine has until {@link #hasEnoughReports} is true, which normally means that all machines
   * have reported their last signatures. After that, a machine has work if it can upload signatures
   * that the database lacks. If the database lacks none, any machine can declare the recovery
   * finished.
   */
  boolean hasWorkFor(String machine) {
    return hasEnoughReports()
        && (hasAllReportedSignatures()
            || !lostPositionsByMachine().getOrDefault(machine, Map.of()).isEmpty());
  }

  /** Returns, for each machine, its signatures that the database lacks. */
  public Map<String, Map<String, String>> lostPositionsByMachine() {
    Map<String, String> known = RollbackDetector.latestPositions(List.of(database));
    Map<String, Map<String, String>> missing = new LinkedHashMap<>();
    told.forEach((machine, signed) -> missing.put(machine, positionsAheadOf(signed, known)));
    return missing;
  }

  /**
   * Returns the signatures that were in the database before its rollback, but that neither the
   * database nor any reporting machine has now. A machine that has not reported must have made
   * them. The result maps each signing state file to a position.
   *
   * @param seen the last signatures that this machine saw in the database before the rollback
   */
  public Map<String, String> unaccountedPositions(List<String> seen) {
    Map<String, String> known =
        RollbackDetector.latestPositions(
            Stream.concat(Stream.of(database), told.values().stream()).toList());
    return positionsAheadOf(seen, known);
  }

  private static Map<String, String> positionsAheadOf(
      List<String> signed, Map<String, String> known) {
    Map<String, String> later = new TreeMap<>(RollbackDetector.latestPositions(List.of(signed)));
    later.entrySet().removeIf(e -> known.getOrDefault(e.getKey(), "").compareTo(e.getValue()) >= 0);
    return later;
  }

  /**
   * Adds machines to the database's machine table, so that recovery from a rollback waits for each
   * of them to report its last signatures. Returns how many names were new.
   */
  static int registerMachines(Connection open, List<String> machines) throws SQLException {
    int added = 0;
    for (String name : machines) {
      added +=
          Sql.execute(open, "INSERT INTO machine (name) VALUES (?) ON CONFLICT DO NOTHING", name);
    }
    return added;
  }
}
