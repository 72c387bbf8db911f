package org.alphadelta.toolbox;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Shell;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The whole command tree of both jars, built once, with its output captured. */
public final class CommandTree {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CommandLine root;

  /** Builds the tree for a script: there is no terminal. */
  public CommandTree() {
    Shell shell =
        new Shell(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Map.of(),
            Optional.empty(),
            new SecureRandom());
    root = ToolboxMain.commands(Main.context(shell));
  }

  public CommandLine root() {
    return root;
  }

  /** Returns every command and group, parents first. */
  public Stream<CommandSpec> all() {
    return below(root);
  }

  /** Returns the commands that can be run. */
  public Stream<CommandSpec> leaves() {
    return all().filter(command -> command.subcommands().isEmpty());
  }

  /** Returns the examples of a command's help that run this command. */
  public static List<String> examples(CommandSpec command) {
    return Stream.of(command.usageMessage().footer())
        .map(String::strip)
        .filter(line -> (line + " ").startsWith(command.qualifiedName() + " "))
        .toList();
  }

  /** Runs a line that begins with {@code adn}. */
  public Cli.Outcome type(String line) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    int exitCode = root.execute(arguments(line));
    return new Cli.Outcome(exitCode, out.toString(), err.toString());
  }

  static String[] arguments(String line) {
    return Stream.of(line.strip().split(" +")).skip(1).toArray(String[]::new);
  }

  private static Stream<CommandSpec> below(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(CommandTree::below));
  }
}
