package org.alphadelta.bench;

import org.alphadelta.cli.root.Commands;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn bench}: measures. It touches no node that it did not start itself. */
@Command(
    name = "bench",
    description = "Measures what nodes of this machine need.",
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

  /** What cannot be measured is said in one line; exit code 1. */
  static CommandLine commandLine() {
    return Commands.strict(new CommandLine(new BenchMain()))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              command.getErr().println("adn bench: " + failure.getMessage());
              return 1;
            });
  }
}
