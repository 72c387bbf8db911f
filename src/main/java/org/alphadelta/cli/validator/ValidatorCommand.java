package org.alphadelta.cli.validator;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn validator}: shows the committee, and makes the requests that need no vote. */
@Command(
    name = "validator",
    subcommands = {
      ValidatorList.class,
      ValidatorApply.class,
      ValidatorRequests.RotateKey.class,
      ValidatorRequests.Leave.class
    },
    description = {
      "List the validators and the parameters, apply to be a validator, rotate a key or leave.",
      "Changes that need the governors' vote are made with 'adn proposal'."
    },
    footer = "  adn validator list --home node1")
public final class ValidatorCommand extends CommandGroup {}
