package org.alphadelta.toolbox;

import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.bench.BenchMain;
import org.alphadelta.chaos.ChaosMain;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.testnet.RehearseCommand;
import org.alphadelta.testnet.TestnetCommand;
import picocli.CommandLine;

/**
 * Runs {@code adn} with all commands of both jars. {@code adn completion} needs to see them all.
 */
public final class ToolboxMain {
  private ToolboxMain() {}

  public static void main(String[] arguments) {
    System.exit(commands(Main.context(Shell.ofProcess())).execute(arguments));
  }

  /** Returns the whole command tree. */
  public static CommandLine commands(CliContext context) {
    return Main.fullCommandLine(
        context,
        List.of(
            new TestnetCommand(),
            RehearseCommand.upgradeCommandLine(),
            new ChaosMain(),
            new BenchMain()));
  }
}
