package org.alphadelta.chaos;

import org.alphadelta.chaos.cluster.ClusterFaultsCommand;
import org.alphadelta.chaos.flood.FloodCommand;
import org.alphadelta.chaos.kill.KillCommand;
import org.alphadelta.chaos.sim.SimulateCommand;
import org.alphadelta.chaos.twins.TwinsCommand;
import org.alphadelta.chaos.upgrade.UpgradeMatrixCommand;
import org.alphadelta.cli.root.Commands;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The {@code adn chaos} command, which runs fault-injection tests. It only affects nodes that it
 * started itself.
 */
@Command(
    name = "chaos",
    description =
        "Tests a network against Byzantine peers and faults, in simulation and with "
            + "real processes.",
    mixinStandardHelpOptions = true,
    subcommands = {
      SimulateCommand.class,
      TwinsCommand.class,
      KillCommand.class,
      ClusterFaultsCommand.class,
      FloodCommand.class,
      UpgradeMatrixCommand.class
    })
public final class ChaosMain {

  private ChaosMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  public static CommandLine commandLine() {
    return Commands.strict(new CommandLine(new ChaosMain()));
  }
}
