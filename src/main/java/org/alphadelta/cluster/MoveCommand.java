package org.alphadelta.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.sql.SQLException;
import java.time.Duration;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandFailure;
import org.alphadelta.cli.ExitCodes;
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
  int run(Database database) throws SQLException {
    Overview now = database.overview();
    if (now.machines().stream().noneMatch(m -> m.name().equals(machine) && m.runs())) {
      throw CommandFailure.no("machine", machine + ", which does not run", "one that runs");
    }
    if (!now.seat().holder().equals(machine)) {
      long epoch = now.seat().epoch();
      if (database.askFor(epoch, machine, PATIENCE).epoch() == epoch) {
        database.offer(epoch, machine);
      }
    }
    print(
        machine + " is to sign from now on",
        JsonNodeFactory.instance.objectNode().put("machine", machine));
    return ExitCodes.DONE;
  }
}
