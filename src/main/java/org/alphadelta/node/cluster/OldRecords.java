package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Adds MACs to the files and journal records of 0.3.0 and earlier releases, which wrote none.
 * Nothing shows who wrote such a row, so only the operator can decide to trust it.
 *
 * <p>A hostile database could drop all MACs in order to look old again. Each home therefore
 * remembers that it has seen its cluster with MACs.
 */
public record OldRecords(Database database, HomeLayout home) {
  private static final String UNTRUSTED = "SELECT name FROM file WHERE mac IS NULL";

  /** Reads the page after a row, by the primary key. */
  private static final String EVENTS =
      """
      SELECT persistence_id, 0, sequence_number, event_payload FROM event_journal
      WHERE (persistence_id, sequence_number) > (?, ?) AND 0 = ? AND mac IS NULL ORDER BY 1, 3 LIMIT ?
      """;

  private static final String COPIES =
      """
      SELECT stream, history, sequence, record FROM machine_journal, (VALUES (?, ?, ?)) AS seen (s, n, h)
      WHERE (stream, history, sequence) > (s, h, n) AND mac IS NULL ORDER BY 1, 2, 3 LIMIT ?
      """;

  private static final String SET_EVENTS =
      """
      UPDATE event_journal SET mac = given.mac FROM unnest(?, ?, ?, ?) AS given (stream, history, sequence, mac)
      WHERE (persistence_id, sequence_number) = (given.stream, given.sequence)
      """;

  private static final String SET_COPIES =
      """
      UPDATE machine_journal AS copy SET mac = given.mac FROM unnest(?, ?, ?, ?) AS given (stream, history, sequence, mac)
      WHERE (copy.stream, copy.history, copy.sequence) = (given.stream, given.history, given.sequence)
      """;

  /** The numbers of rows that got a MAC. */
  public record Trusted(int files, long records) {}

  private record Row(String stream, int history, long sequence, Bytes content) {}

  /**
   * Returns whether the database has rows to trust.
   *
   * @throws OperatorError with exit code 10 if its journal already has MACs, so that no earlier
   *     release can have left those rows
   */
  public boolean hasRowsWithoutMacs() throws SQLException {
    try (Connection open = database.openSession()) {
      boolean exist =
          hasEvent(open, "mac IS NULL")
              || Sql.queryStrings(open, UNTRUSTED).stream()
                  .anyMatch(name -> FileKey.parse(name).isPresent());
      if (exist && hasEvent(open, "mac IS NOT NULL")) {
        throw OperatorError.safetyStop(
            "The database has rows with and without a MAC, so somebody has changed it. Nothing was trusted; see docs/runbooks/forged-records.md.");
      }
      return exist;
    }
  }

  private static boolean hasEvent(Connection open, String condition) throws SQLException {
    return !Sql.queryStrings(open, "SELECT 1 FROM event_journal WHERE " + condition + " LIMIT 1")
        .isEmpty();
  }

  /** Returns whether this home has seen its cluster's records with MACs. */
  public boolean hasTrustMarker() {
    return new FileDisk().exists(trustMarkerFile().path());
  }

  /** Records durably that the cluster's records have MACs. */
  public void writeTrustMarker() {
    if (!hasTrustMarker()) {
      trustMarkerFile().replace(Bytes.utf8("The records in this cluster's database have MACs.\n"));
    }
  }

  private AtomicFile trustMarkerFile() {
    return new AtomicFile(
        new FileDisk(), home.machineLayout().records().resolve("database.trusted"));
  }

  /** Takes the seat, adds the MACs in one transaction, and releases the seat. */
  public Trusted addMissingMacs(ValidatorId validator) throws SQLException {
    // Taking the seat must not make a restored server look checked.
    try (HeldSeat seat = database.takeSeat(validator, database.pollAndPauseIfUnchecked(home))) {
      seat.execute("SET idle_in_transaction_session_timeout = '60s'");
      seat.execute("BEGIN");
      var trusted =
          new Trusted(
              new SharedStore(seat).addMissingMacs(),
              addMacs(seat, EVENTS, SET_EVENTS) + addMacs(seat, COPIES, SET_COPIES));
      // Before the commit, so that the database cannot get the MACs and have the home forget it.
      writeTrustMarker();
      seat.release();
      seat.execute("COMMIT");
      return trusted;
    } catch (SeatLost lost) {
      throw lost.toOperatorError();
    }
  }

  private static long addMacs(HeldSeat seat, String query, String update) {
    long count = 0;
    for (Row last = new Row("", 0, 0, Bytes.EMPTY); ; ) {
      List<Row> page =
          seat.queryRows(
              query,
              row ->
                  new Row(row.getString(1), row.getInt(2), row.getLong(3), Sql.readBytes(row, 4)),
              last.stream(),
              last.sequence(),
              last.history(),
              SharedJournal.PAGE);
      if (page.isEmpty()) {
        return count;
      }
      count +=
          seat.execute(
              update,
              page.stream().map(Row::stream).toArray(String[]::new),
              page.stream().mapToInt(Row::history).toArray(),
              page.stream().mapToLong(Row::sequence).toArray(),
              page.stream()
                  .map(
                      row ->
                          seat.macs()
                              .ofRecord(row.stream(), row.history(), row.sequence(), row.content()))
                  .toArray(byte[][]::new));
      last = page.getLast();
    }
  }
}
