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
    CommandLine testnet = TestnetCommand.tree(context, TestnetMain::commands);
    System.exit(Main.commands(context, List.of(testnet)).execute(args));
  }

  /** Returns the tree of ordinary adn commands, which a test run executes as an operator would. */
  private static CommandLine commands(CliContext context) {
    return Main.commands(context, List.of());
  }
}
