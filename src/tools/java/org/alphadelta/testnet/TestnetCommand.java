package org.alphadelta.testnet;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn testnet}: the commands that run a network on this machine. */
@Command(
    name = "testnet",
    subcommands = {UpCommand.class, RunCommand.class, StopCommand.class},
    description = "Run a local network, to develop against or to try an upgrade.",
    footer = {"  adn testnet up", "  adn testnet stop", "  adn testnet run"})
public final class TestnetCommand extends CommandGroup {
  /** The default directory for the files of all test runs, relative to the working directory. */
  static final String DIRECTORY = "adn-testnet";
}
