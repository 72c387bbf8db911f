package org.alphadelta.cluster;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * The right to sign for a validator, as the database's one row says it.
 *
 * @param validator the validator's public key in hex; empty before its files are in the database
 * @param epoch how often the seat was taken or given up; it only rises
 * @param token random, drawn with the epoch, so that a restored database is not taken for the same
 * @param holder name of the machine; empty when nobody has it
 * @param halted why no machine may take it any more; empty when one may
 * @param doubt why the database may have forgotten signatures; empty when it has not
 * @param clusterKey the public key that all machines show each other, in hex
 */
public record Seat(
    String validator,
    long epoch,
    String token,
    String holder,
    String halted,
    Doubt doubt,
    String clusterKey) {
  static final String COLUMNS =
      "validator, epoch, token, holder, halted, doubt, doubted, complete, trusted, cluster_key";

  /**
   * Whether the database remembers every signature.
   *
   * @param reason empty when it does
   * @param since the epoch at which the doubt began
   * @param complete an operator says that no machine is missing that remembers more
   * @param trusted the epoch at which the last doubt ended
   */
  public record Doubt(String reason, long since, boolean complete, long trusted) {
    public boolean exists() {
      return !reason.isEmpty();
    }
  }

  /** From a row that begins with these columns. */
  static Seat of(ResultSet row) throws SQLException {
    return new Seat(
        row.getString(1),
        row.getLong(2),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        new Doubt(row.getString(6), row.getLong(7), row.getBoolean(8), row.getLong(9)),
        row.getString(10));
  }

  /** Exit code 10 when the validator has left this database. */
  public void requireNotHalted() {
    if (!halted.isEmpty()) {
      throw new OperatorError(ExitCode.SAFETY_STOP, "the seat is halted: " + halted);
    }
  }

  /** Like {@link #requireNotHalted}, and exit code 3 while no machine may take it. */
  public void requireMovable() {
    requireNotHalted();
    if (doubt.exists()) {
      throw OperatorError.no(
          "database",
          "one that may have forgotten signatures",
          "the end of that; see 'adn cluster recover'");
    }
  }

  /** What every session of the holder says it holds; the database compares it at each write. */
  String claim() {
    return epoch + ":" + token;
  }
}
