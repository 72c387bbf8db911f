package org.alphadelta.cli.genesis;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * {@code adn genesis}: creates, imports, shows and compares genesis pairs. A genesis pair consists
 * of the genesis blocks of the Alpha and Delta chains.
 */
@Command(
    name = "genesis",
    description = "Found a network, or create, inspect and import a genesis.",
    footer = "  adn genesis show genesis.pair")
public final class GenesisCommandGroup extends CommandGroup {
  private GenesisCommandGroup() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new GenesisCommandGroup())
        .addSubcommand(new GenesisFound(context))
        .addSubcommand(new GenesisCreate(context))
        .addSubcommand(new GenesisImport(context))
        .addSubcommand(new GenesisViews.Export(context))
        .addSubcommand(new GenesisShow(context.shell()))
        .addSubcommand(new GenesisPin(context.shell()))
        .addSubcommand(new GenesisViews.Diff(context.shell()));
  }
}
