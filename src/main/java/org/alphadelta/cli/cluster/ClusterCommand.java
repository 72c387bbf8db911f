package org.alphadelta.cli.cluster;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster}: manages a clustered validator, which runs on several machines that share a
 * database.
 */
@Command(
    name = "cluster",
    subcommands = {
      SchemaCommand.class,
      ClusterInitCommand.class,
      AddCommand.class,
      ClusterStatusCommand.class,
      SeatCommand.class,
      LeaveCommand.class,
      RecoverCommand.class
    },
    description = "Run one validator on several machines that share a PostgreSQL database.",
    footer = "  adn cluster status --home node1")
public final class ClusterCommand extends CommandGroup {}
