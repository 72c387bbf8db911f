package org.alphadelta.cluster.cli;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn cluster seat}: which machine signs. */
@Command(
    name = "seat",
    description = "Show, move or release the right to sign.",
    footer = {"Examples:", "  adn cluster seat move m2 --home node1", ""})
final class SeatCommand extends CommandGroup {
  private SeatCommand() {}

  static CommandLine tree(CliContext context) {
    return new CommandLine(new SeatCommand())
        .addSubcommand(show(context))
        .addSubcommand(new MoveCommand(context))
        .addSubcommand(new ReleaseCommand(context));
  }

  /** The same as {@code adn cluster status}. */
  private static CommandLine show(CliContext context) {
    CommandLine show = new CommandLine(new ClusterStatusCommand(context)).setCommandName("show");
    show.getCommandSpec()
        .usageMessage()
        .footer("Examples:", "  adn cluster seat show --home node1", "");
    return show;
  }
}
