package org.alphadelta.cli.debug;

import java.util.Optional;
import java.util.function.BiFunction;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn debug}: helps to find and report a bug. */
@Command(
    name = "debug",
    subcommands = {DumpCommand.class, LogLevelCommand.class},
    description = "Collect the files for a bug report, or change the log levels.",
    footer = {"  adn debug dump --home node1", "  adn debug log-level peer debug --home node1"})
public final class DebugCommand extends CommandGroup {
  /** Finds a top-level command by its name. */
  final BiFunction<CliContext, String, Optional<CommandLine>> commands;

  public DebugCommand(BiFunction<CliContext, String, Optional<CommandLine>> commands) {
    this.commands = commands;
  }
}
