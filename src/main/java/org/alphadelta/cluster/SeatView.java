package org.alphadelta.cluster;

import java.sql.SQLException;
import java.util.List;

/** Port to the validator's database for one machine that need not hold the seat. Calls block. */
public interface SeatView {
  SeatPoll look() throws SQLException;

  /**
   * Keeps every machine from the seat, at an epoch above the one given, unless the seat has changed
   * since it was seen. These machines have to tell what they remember.
   */
  void doubt(Seat seen, long epoch, String reason, List<String> machines) throws SQLException;

  /**
   * Tells what this machine has signed, and which machines it knows of, for a doubt. False while
   * another process has its name.
   */
  boolean tell(long doubt, List<String> signed, List<String> machines) throws SQLException;

  SigningRecovery recollection() throws SQLException;
}
