package org.alphadelta.bench;

import org.alphadelta.app.Main;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.Failures;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code adn bench} command, which runs benchmarks. It only affects nodes that it started
 * itself.
 */
@Command(
    name = "bench",
    description = "Measure what a validator needs on this machine, or make its nodes start sooner.",
    footer = {"  adn bench member --committee 40 --rate 1000", "  adn bench train"},
    subcommands = {
      AgreementBench.class,
      MemberBench.class,
      IdleBench.class,
      UpgradeBench.class,
      AgeBench.class,
      StateBench.class,
      StoreBench.class,
      TrainCommand.class
    })
public final class BenchMain extends CommandGroup {

  public static void main(String[] arguments) {
    Failures.watchForLackOfMemory();
    System.exit(commandLine().execute(arguments));
  }

  /** Returns the command line. A benchmark that fails prints one line and exits with code 1. */
  static CommandLine commandLine() {
    return Main.tool(new BenchMain())
        .setExecutionExceptionHandler(
            (failure, command, parsed) ->
                new Failures()
                    .handleExecutionException(
                        failure instanceof OperatorError
                            ? failure
                            : new OperatorError(
                                ExitCode.FAILURE, "the benchmark failed: " + failure.getMessage()),
                        command,
                        parsed));
  }
}
