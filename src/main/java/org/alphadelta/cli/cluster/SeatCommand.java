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
        "Show, move or release the seat (the exclusive right to sign for a validator that "
            + "runs on several machines).",
    footer = "  adn cluster seat move m2 --home node1")
final class SeatCommand extends CommandGroup {
  private SeatCommand() {}

  static CommandLine tree(CliContext context) {
    return new CommandLine(new SeatCommand())
        .addSubcommand(show(context))
        .addSubcommand(new MoveCommand(context))
        .addSubcommand(new ReleaseCommand(context));
  }

  /** Returns {@code adn cluster seat show}, an alias of {@code adn cluster status}. */
  private static CommandLine show(CliContext context) {
    CommandLine show = new CommandLine(new ClusterStatusCommand(context)).setCommandName("show");
    show.getCommandSpec().usageMessage().footer("  adn cluster seat show --home node1");
    return show;
  }
}
