package org.alphadelta.cli.validator;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn validator}: shows and changes the committee of a running network. */
@Command(
    name = "validator",
    description =
        "List and change the validators and the parameters, and rotate a validator's key.",
    footer = "  adn validator list --home node1")
public final class ValidatorCommand extends CommandGroup {
  private ValidatorCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new ValidatorCommand())
        .addSubcommand(new ValidatorList(context))
        .addSubcommand(new ValidatorApply(context))
        .addSubcommand(ValidatorPropose.tree(context))
        .addSubcommand(new ValidatorRequests.RotateKey(context))
        .addSubcommand(new ValidatorRequests.Leave(context));
  }
}
