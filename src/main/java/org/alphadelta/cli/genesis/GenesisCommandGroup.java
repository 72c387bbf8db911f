package org.alphadelta.cli.genesis;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/**
 * {@code adn genesis}: creates, imports, shows and compares genesis pairs. A genesis pair consists
 * of the genesis blocks of the Alpha and Delta chains.
 */
@Command(
    name = "genesis",
    subcommands = {
      GenesisFound.class,
      GenesisCreate.class,
      GenesisImport.class,
      GenesisViews.Export.class,
      GenesisShow.class,
      GenesisPin.class,
      GenesisViews.Diff.class
    },
    description = "Found a network, or create, inspect and import a genesis.",
    footer = "  adn genesis show genesis.pair")
public final class GenesisCommandGroup extends CommandGroup {}
