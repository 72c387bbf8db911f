package org.alphadelta.cluster;

import java.sql.SQLException;
import java.util.List;

/**
 * The database operations that a machine can use without holding the seat (the right to sign). All
 * calls block.
 */
public interface SeatView {
  SeatPoll look() throws SQLException;

  /**
   * Marks the database as rolled back and raises the epoch above {@code epoch}, unless the seat
   * (the right to sign) has changed since {@code seen}. Recovery then waits for reports from {@code
   * machines}.
   */
  void doubt(Seat seen, long epoch, String reason, List<String> machines) throws SQLException;

  /**
   * Reports this machine's last signatures, and the names of the machines that it knows, for
   * recovery from the database rollback detected at epoch {@code doubt}. Returns false while
   * another process has this machine's name.
   */
  boolean tell(long doubt, List<String> signed, List<String> machines) throws SQLException;

  SigningRecovery recollection() throws SQLException;
}
