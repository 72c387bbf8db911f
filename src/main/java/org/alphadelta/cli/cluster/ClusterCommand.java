package org.alphadelta.cli.cluster;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster}: manages a clustered validator, which runs on several machines that share a
 * database.
 */
@Command(
    name = "cluster",
    description = "Run one validator on several machines that share a PostgreSQL database.",
    footer = "  adn cluster status --home node1")
public final class ClusterCommand extends CommandGroup {
  private ClusterCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new ClusterCommand())
        .addSubcommand(new SchemaCommand(context))
        .addSubcommand(new ClusterInitCommand(context))
        .addSubcommand(new AddCommand(context))
        .addSubcommand(new ClusterStatusCommand(context))
        .addSubcommand(SeatCommand.tree(context))
        .addSubcommand(new LeaveCommand(context))
        .addSubcommand(new RecoverCommand(context));
  }
}
