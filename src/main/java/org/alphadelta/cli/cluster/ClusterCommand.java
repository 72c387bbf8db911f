package org.alphadelta.cli.cluster;

import org.alphadelta.cli.CommandGroup;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.protocol.wire.ListenAddress;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster}: manages a clustered validator, which runs on several machines at the same
 * time.
 */
@Command(
    name = "cluster",
    subcommands = {
      ClusterInitCommand.class,
      AddCommand.class,
      JoinCommand.class,
      ClusterStatusCommand.class,
      LeaveCommand.class,
      CompactCommand.class,
      RefoundCommand.class,
      EtcdCommand.class
    },
    description = "Run one validator on several machines at the same time.",
    footer = "  adn cluster status --home node1")
public final class ClusterCommand extends CommandGroup {
  static ListenAddress parseAddress(String option, String text) {
    return PeerAddress.parse(text)
        .map(PeerAddress::address)
        .orElseThrow(
            () -> OperatorError.usage(option + ": '" + text + "' must have the form host:port."));
  }
}
