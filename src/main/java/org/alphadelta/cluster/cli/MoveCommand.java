package org.alphadelta.cluster.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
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

/** Moves the right to sign to another machine, which has to run. */
@Command(
    name = "move",
    description =
        "Let another machine sign. The one that signs now gives way between two blocks, and follows"
            + " from then on.",
    footer = {"Examples:", "  adn cluster seat move m2 --home node1", ""})
final class MoveCommand extends DatabaseCommand {
  /** A holder that has not given way by then loses the seat. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  @Parameters(paramLabel = "MACHINE", description = "Its adn.cluster.machine.")
  private String machine = "";

  MoveCommand(CliContext context) {
    super(context);
  }

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    Overview now = database.overview();
    now.seat().requireMovable();
    if (now.machines().stream().noneMatch(m -> m.name().equals(machine) && m.runs())) {
      throw OperatorError.no("machine", machine + ", which does not run", "one that runs");
    }
    if (!now.seat().holder().equals(machine)) {
      move(database, now.seat().epoch());
    }
    print(
        machine + " holds the seat", JsonNodeFactory.instance.objectNode().put("machine", machine));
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
            "holder of the seat",
            holder.isEmpty() ? "none" : holder,
            machine + ", whose log says why it did not take it");
      }
    }
  }

  /** The seat as soon as it is as wanted, or when it does not change any more. */
  private static Seat await(MachineSession session, Predicate<Seat> wanted) throws SQLException {
    Seat seat = Database.seat(session.open());
    while (!wanted.test(seat) && session.awaitChange(PATIENCE)) {
      seat = Database.seat(session.open());
    }
    return seat;
  }
}
