package org.alphadelta.bench;

import org.alphadelta.cli.root.Commands;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code adn bench} command, which runs benchmarks. It only affects nodes that it started
 * itself.
 */
@Command(
    name = "bench",
    description = "Runs benchmarks of adn on this machine.",
    mixinStandardHelpOptions = true,
    subcommands = {
      AgreementBench.class,
      FloorBench.class,
      UpgradeBench.class,
      JournalBench.class,
      SeatBench.class,
      StateBench.class,
      GenesisBench.class,
      MicroBench.class
    })
public final class BenchMain {
  private BenchMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  /** Returns the command line. A benchmark that fails prints one line and exits with code 1. */
  static CommandLine commandLine() {
    return Commands.strict(new CommandLine(new BenchMain()))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              command.getErr().println("adn bench: " + failure.getMessage());
              return ExitCode.FAILURE;
            });
  }
}
