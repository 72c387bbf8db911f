package org.alphadelta.testnet;

import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import picocli.CommandLine;

/** The entry point of {@code adn testnet}, which adds this command to the node's commands. */
public final class TestnetMain {
  private TestnetMain() {}

  public static void main(String[] args) {
    CliContext context = Main.context(Shell.ofProcess());
    CommandLine testnet = TestnetCommand.tree(context);
    System.exit(Main.commands(context, List.of(testnet)).execute(args));
  }
}
