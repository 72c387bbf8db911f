package org.alphadelta.cluster;

import java.sql.SQLException;
import java.util.List;

/**
 * The database operations that a machine can use without holding the seat (the right to sign). All
 * calls block.
 */
public interface SeatView {
  /** Returns the id under which this process sends its heartbeats. */
  String process();

  SeatPoll look() throws SQLException;

  /**
   * Marks the database as rolled back, which pauses signing. Does nothing if the seat (the right to
   * sign) has changed since it was read as {@code seen}.
   *
   * @param epoch the highest value of the seat's change counter that this machine has seen; the
   *     counter is raised above it
   * @param machines the machines that must report their last signatures before signing resumes
   */
  void doubt(Seat seen, long epoch, String reason, List<String> machines) throws SQLException;

  /**
   * Reports this machine's last signatures to the database, for recovery from a rollback. Returns
   * false while another process is registered under this machine's name.
   *
   * @param doubt identifies the rollback by the epoch at which it was detected
   * @param machines the validator's machines that this machine knows of; recovery waits for their
   *     reports too
   */
  boolean tell(long doubt, List<String> signed, List<String> machines) throws SQLException;

  SigningRecovery recollection() throws SQLException;
}
