package org.alphadelta.cli.swap;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn upgrade}: proposes, checks, shows, retries and follows this node's upgrades. */
@Command(
    name = "upgrade",
    subcommands = {
      ProposeCommand.class,
      PreflightCommand.class,
      RetryCommand.class,
      FollowCommand.class,
      UpgradeStatusCommand.class
    },
    description = "Propose, prepare for, follow and review upgrades.",
    footer = "  adn upgrade status --home node1")
public final class UpgradeCommand extends CommandGroup {}
