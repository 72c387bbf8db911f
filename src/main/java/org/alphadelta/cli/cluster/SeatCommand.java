package org.alphadelta.cli.cluster;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster seat}: manages the seat, the exclusive right to sign for a clustered
 * validator.
 */
@Command(
    name = "seat",
    subcommands = {MoveCommand.class, ReleaseCommand.class},
    description =
        "Move or release the seat (the exclusive right to sign for a validator that "
            + "runs on several machines).",
    footer = "  adn cluster seat move m2 --home node1")
final class SeatCommand extends CommandGroup {}
