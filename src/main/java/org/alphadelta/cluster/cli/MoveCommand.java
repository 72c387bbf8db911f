package org.alphadelta.cluster.cli;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.MachineSession;
import org.alphadelta.cluster.Overview;
import org.alphadelta.cluster.Seat;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code adn cluster seat move}: moves the seat (the exclusive right to sign) to another running
 * machine.
 */
@Command(
    name = "move",
    description =
        "Move the seat (the right to sign for the validator) to another machine of the "
            + "cluster. The machine that now signs hands the seat over between two blocks and "
            + "becomes a standby.",
    footer = "  adn cluster seat move m2 --home node1")
final class MoveCommand extends DatabaseCommand {
  /**
   * How long the signing machine gets to release the seat (the right to sign) voluntarily. After
   * that, the command takes the seat away from it.
   */
  private static final Duration HANDOFF_TIMEOUT = Duration.ofSeconds(6);

  @Parameters(
      paramLabel = "MACHINE",
      description = "Name of the machine that should sign (its adn.cluster.machine).")
  private String machine = "";

  MoveCommand(CliContext context) {
    super(context);
  }

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    Overview now = database.overview();
    now.seat().requireMovable();
    if (now.machines().stream().noneMatch(m -> m.name().equals(machine) && m.runs())) {
      throw OperatorError.no(
          "Machine "
              + machine
              + " is not running. Start it, or choose a running machine from 'adn cluster "
              + "status'.");
    }
    if (!now.seat().holder().equals(machine)) {
      move(database, now.seat().epoch());
    }
    print(machine + " holds the seat", Map.of("machine", machine));
    return ExitCode.DONE;
  }

  private void move(Database database, long epoch) throws SQLException {
    try (Connection open = database.watch()) {
      MachineSession session = new MachineSession(open, machine, "");
      session.listen();
      session.askForSeat(epoch);
      if (await(session, seat -> seat.epoch() != epoch).epoch() == epoch) {
        database.offer(epoch, machine);
      }
      String holder = await(session, seat -> !seat.holder().isEmpty()).holder();
      if (!holder.equals(machine)) {
        throw OperatorError.no(
            "Machine "
                + machine
                + " did not take the seat (current holder: "
                + (holder.isEmpty() ? "none" : holder)
                + "). See its log for the reason.");
      }
    }
  }

  /**
   * Waits until the seat (the right to sign) satisfies {@code wanted} or stops changing, and
   * returns its last state.
   */
  private static Seat await(MachineSession session, Predicate<Seat> wanted) throws SQLException {
    Seat seat = Database.seat(session.open());
    while (!wanted.test(seat) && session.awaitChange(HANDOFF_TIMEOUT)) {
      seat = Database.seat(session.open());
    }
    return seat;
  }
}
