package org.alphadelta.cli.root;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The top-level {@code adn} command. {@link Commands} adds its subcommands. */
@Command(
    name = "adn",
    description = {
      "A validator node for the Alpha and Delta chains.",
      "Three more commands are in adn-tools.jar. 'adn testnet' runs a local network "
          + "through an upgrade.",
      "'adn chaos' tests a network against Byzantine peers and faults. 'adn bench' "
          + "measures performance."
    },
    footer = {
      "  adn init --home node1 --network testnet --pins pins.json --peer 10.0.0.1:4130",
      "  adn start --home node1",
      "  adn status --home node1"
    })
final class RootCommand extends CommandGroup {}
