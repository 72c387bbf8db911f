package org.alphadelta.cli.wallet;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn account}: reads balances. */
@Command(
    name = "account",
    subcommands = {AccountShow.class, AccountHistory.class, AccountExport.class},
    description = "Show and export balances, and list transfers.",
    footer = "  adn account show " + Examples.ADDRESS + Examples.NODE)
public final class AccountCommand extends CommandGroup {}
