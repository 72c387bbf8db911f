package org.alphadelta.cli.validator;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn validator}: shows and changes the committee of a running network. */
@Command(
    name = "validator",
    subcommands = {
      ValidatorList.class,
      ValidatorApply.class,
      ValidatorPropose.class,
      ValidatorRequests.RotateKey.class,
      ValidatorRequests.Leave.class
    },
    description =
        "List and change the validators and the parameters, and rotate a validator's key.",
    footer = "  adn validator list --home node1")
public final class ValidatorCommand extends CommandGroup {}
