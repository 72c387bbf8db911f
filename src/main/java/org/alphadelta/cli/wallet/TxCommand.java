package org.alphadelta.cli.wallet;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn tx}: signs, sends and follows transfers. */
@Command(
    name = "tx",
    description = "Sign, send and follow transfers.",
    footer = "  adn tx transfer" + Examples.KEY + Examples.NODE + Examples.TRANSFER + " --wait")
public final class TxCommand extends CommandGroup {
  private TxCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new TxCommand())
        .addSubcommand(new TxTransfer(context))
        .addSubcommand(new TxSign(context.shell()))
        .addSubcommand(new TxSend(context))
        .addSubcommand(new TxShow(context));
  }
}
