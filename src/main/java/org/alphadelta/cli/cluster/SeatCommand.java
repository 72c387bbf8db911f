package org.alphadelta.cli.cluster;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster seat}: manages the seat, the exclusive right to sign for a clustered
 * validator.
 */
@Command(
    name = "seat",
    description =
        "Move or release the seat (the exclusive right to sign for a validator that "
            + "runs on several machines).",
    footer = "  adn cluster seat move m2 --home node1")
final class SeatCommand extends CommandGroup {
  private SeatCommand() {}

  static CommandLine tree(CliContext context) {
    return new CommandLine(new SeatCommand())
        .addSubcommand(new MoveCommand(context))
        .addSubcommand(new ReleaseCommand(context));
  }
}
