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

/** {@code adn chaos}: fault injection. It touches no node that it did not start itself. */
@Command(
    name = "chaos",
    description = "Proves agreement by trouble, simulated and real.",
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
