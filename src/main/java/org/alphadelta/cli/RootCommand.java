package org.alphadelta.cli;

import picocli.CommandLine.Command;

/** The top-level {@code adn} command. Every command below it takes its context from here. */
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
public final class RootCommand extends CommandGroup {
  final CliContext context;

  public RootCommand(CliContext context) {
    this.context = context;
  }
}
