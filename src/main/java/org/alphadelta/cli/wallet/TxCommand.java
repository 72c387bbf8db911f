package org.alphadelta.cli.wallet;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn tx}: signs, sends and follows transfers. */
@Command(
    name = "tx",
    subcommands = {TxTransfer.class, TxSign.class, TxSend.class, TxShow.class},
    description = "Sign, send and follow transfers.",
    footer = "  adn tx transfer" + Examples.KEY + Examples.NODE + Examples.TRANSFER + " --wait")
public final class TxCommand extends CommandGroup {}
