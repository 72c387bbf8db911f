package org.alphadelta.cli.root;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The top-level {@code adn} command. {@link Commands} adds its subcommands. */
@Command(
    name = "adn",
    description =
        "A validator node for the Alpha and Delta chains. Every command has its own --help.",
    footer = {
      "  adn testnet up",
      "  adn init --home node1 --network testnet --pins pins.json --peer 10.0.0.1:4130",
      "  adn start --home node1",
      "  adn status --home node1"
    })
final class RootCommand extends CommandGroup {}
