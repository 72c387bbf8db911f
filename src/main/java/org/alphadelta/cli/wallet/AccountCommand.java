package org.alphadelta.cli.wallet;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn account}: reads balances. */
@Command(
    name = "account",
    description = "Show and export balances, and list transfers.",
    footer = "  adn account show " + Examples.ADDRESS + Examples.NODE)
public final class AccountCommand extends CommandGroup {
  private AccountCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new AccountCommand())
        .addSubcommand(new AccountShow(context))
        .addSubcommand(new AccountHistory(context))
        .addSubcommand(new AccountExport(context.shell()));
  }
}
