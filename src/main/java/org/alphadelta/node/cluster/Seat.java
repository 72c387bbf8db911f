package org.alphadelta.node.cluster;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.alphadelta.core.OperatorError;

/**
 * The seat, which is the exclusive right to sign for a validator, as stored in one row of its
 * database.
 *
 * @param validator the validator's public key in hex; empty until its files are in the database
 * @param epoch a counter that increases whenever the seat is taken or released
 * @param token a random value drawn with each epoch, which tells a restored database from the
 *     original
 * @param holder the name of the machine that holds the seat, or empty
 * @param halted why no machine may ever take the seat again, or empty
 * @param doubt whether the database is suspected of having lost signatures
 * @param clusterKey the public key with which the machines authenticate each other, in hex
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
      "validator, epoch, token, holder, halted, doubt, doubted,"
          + " complete AND seat.server = server_id(), trusted, cluster_key";

  /**
   * Records whether the validator's database is suspected of having lost signatures in a rollback.
   * Signing is paused while the suspicion lasts.
   *
   * @param reason why signatures may be lost; empty if there is no suspicion
   * @param since the epoch (the count of changes of the signing machine) at which the rollback was
   *     detected
   * @param complete whether the operator has confirmed that the machines which have not reported
   *     signed nothing newer; a confirmation that was given on another server does not count
   * @param trusted the epoch at which the last recovery finished
   */
  public record Doubt(String reason, long since, boolean complete, long trusted) {
    public boolean exists() {
      return !reason.isEmpty();
    }
  }

  /** Reads the current row of a query whose first columns are {@link #COLUMNS}. */
  static Seat of(ResultSet row) throws SQLException {
    return new Seat(
        Sql.toPrintable(row.getString(1)),
        row.getLong(2),
        row.getString(3),
        Sql.toPrintable(row.getString(4)),
        Sql.toPrintable(row.getString(5)),
        new Doubt(
            Sql.toPrintable(row.getString(6)), row.getLong(7), row.getBoolean(8), row.getLong(9)),
        Sql.toPrintable(row.getString(10)));
  }

  /** Fails with exit code 10 if the validator has been moved out of this database. */
  public void requireNotHalted() {
    if (!halted.isEmpty()) {
      throw OperatorError.safetyStop("the seat is halted: " + halted);
    }
  }

  /**
   * Checks that an operator may move signing to another machine. Fails with exit code 10 if the
   * validator no longer uses this database, and with exit code 3 during recovery from a database
   * rollback.
   */
  public void requireMovable() {
    requireNotHalted();
    if (doubt.exists()) {
      throw OperatorError.no(
          "The database may have lost signatures, so the seat cannot be moved. Run 'adn cluster recover'.");
    }
  }

  /**
   * Returns the token with which a database session proves that its machine holds the seat (the
   * right to sign). The database checks the token on every write.
   */
  String fencingToken() {
    return epoch + ":" + token;
  }
}
