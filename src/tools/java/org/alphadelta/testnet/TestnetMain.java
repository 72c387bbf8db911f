package org.alphadelta.testnet;

import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.root.Commands;
import picocli.CommandLine;

/** The entry point of {@code adn testnet} and {@code adn upgrade rehearse}. */
public final class TestnetMain {
  private TestnetMain() {}

  public static void main(String[] args) {
    CliContext context = Main.context(Shell.ofProcess());
    // Building the node's commands as well would delay every start of a network.
    CommandLine commands =
        args.length > 0 && args[0].equals("testnet")
            ? Commands.of(context, List.of(new TestnetCommand()))
            : Main.fullCommandLine(context, List.of(RehearseCommand.upgradeCommandLine()));
    System.exit(commands.execute(args));
  }
}
