package org.alphadelta.chaos;

import org.alphadelta.app.Main;
import org.alphadelta.chaos.cli.ChaosJoinCommand;
import org.alphadelta.chaos.cli.ChaosRunCommand;
import org.alphadelta.chaos.cli.CheckCommand;
import org.alphadelta.chaos.cli.ExploreCommand;
import org.alphadelta.chaos.cli.ListCommand;
import org.alphadelta.chaos.cli.ReplayCommand;
import org.alphadelta.chaos.cli.ShowCommand;
import org.alphadelta.chaos.cli.ShrinkCommand;
import org.alphadelta.chaos.flood.FloodCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.Failures;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code adn chaos} command, which runs fault-injection tests. It only affects nodes that it
 * started itself.
 */
@Command(
    name = "chaos",
    description =
        "Test a network against Byzantine peers and faults, in simulation and with "
            + "real processes.",
    footer = {
      "  adn chaos check",
      "  adn chaos list scenarios",
      "  adn chaos run one-equivocator",
      "  adn chaos run one-equivocator --on real"
    },
    subcommands = {
      ListCommand.class,
      ShowCommand.class,
      ChaosRunCommand.class,
      CheckCommand.class,
      ReplayCommand.class,
      ShrinkCommand.class,
      ExploreCommand.class,
      ChaosJoinCommand.class,
      FloodCommand.class
    })
public final class ChaosMain extends CommandGroup {

  public static void main(String[] arguments) {
    Failures.watchForLackOfMemory();
    System.exit(commandLine().execute(arguments));
  }

  public static CommandLine commandLine() {
    return Main.tool(new ChaosMain());
  }
}
