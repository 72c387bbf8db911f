package org.alphadelta.cli.swap;

import org.alphadelta.cli.CommandGroup;
import org.alphadelta.node.config.Setting;
import org.alphadelta.node.config.ValueFormat;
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
public final class UpgradeCommand extends CommandGroup {
  public static final Setting<Integer> FREE_SPACE =
      Setting.of(
          "adn.upgrade.free-space-mib",
          "512",
          ValueFormat.integer(1, 1_000_000),
          "Free disk space, in MiB, that 'adn upgrade preflight' requires in the home for "
              + "the new chains.");
}
