package org.alphadelta.cli.root;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn} itself; {@link Commands} adds its subcommands. */
@Command(
    name = "adn",
    description = {
      "A validator node for the chains Alpha and Delta.",
      "Three commands come in a jar of their own: 'adn testnet' runs the whole mission on this"
          + " machine,",
      "'adn chaos' proves agreement by trouble, 'adn bench' measures what it costs."
    },
    footer = {
      "Examples:",
      "  adn init --home node1 --network testnet --pins pins.json --peer 10.0.0.1:4130",
      "  adn start --home node1",
      "  adn status --home node1",
      ""
    })
final class RootCommand extends CommandGroup {}
