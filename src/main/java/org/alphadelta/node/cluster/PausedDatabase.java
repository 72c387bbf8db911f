package org.alphadelta.node.cluster;

import java.sql.SQLException;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * A cluster's database that may have lost signatures, so that no machine signs.
 *
 * @param seen the seat as it was before the chains were asked; any later change voids the answer
 */
public record PausedDatabase(Database database, SeatPoll seen) {
  /** Compares the database with a machine's home. Returns empty if signing is not paused. */
  public static Optional<PausedDatabase> detect(NodeConfig machine) {
    Database database = Database.ofValidator(machine);
    try {
      database.requireInUse();
      return Optional.of(database.pollAndPauseIfUnchecked(machine.home()))
          .filter(look -> look.seat().doubt().exists())
          .map(look -> new PausedDatabase(database, look));
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  /**
   * Raises the watermarks, and lets the running machines resume without the missing ones. They
   * first write back any later signature that they have.
   *
   * @param scratch a directory for copies of the database's files
   */
  public void applyRecoveryAndWaiveReports(SigningOrigin scratch, Recovery recovery) {
    try (HeldSeat seat = database.takeSeat(scratch.validator(), seen)) {
      new SharedHome(scratch.disk(), scratch.home(), seat)
          .applyRecovery(scratch.validator(), recovery);
      database.waiveMissingReports(seat.seat());
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    } catch (SeatLost e) {
      throw e.toOperatorError();
    } catch (DiskFailure e) {
      throw new OperatorError(ExitCode.UNREACHABLE, e.getMessage() + "; run the command again");
    }
  }
}
