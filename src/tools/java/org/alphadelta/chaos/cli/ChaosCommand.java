package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Base class of the commands that know the catalogue. It adds {@code --with} and {@code -o}. */
public abstract class ChaosCommand extends HelpOptions implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--with",
      paramLabel = "JAR",
      description = "Jar or class directory with your own behaviours and properties. Repeatable.")
  private List<Path> jars = new ArrayList<>();

  @Mixin private final OutputOption output = new OutputOption();

  protected final ChaosCatalog catalog() {
    return ChaosCatalog.builtIn().withJars(jars);
  }

  /** Refuses the command line with this sentence, unless a condition holds. */
  static void require(boolean holds, String sentence) {
    if (!holds) {
      throw OperatorError.usage(sentence);
    }
  }

  /** Prints the result: {@code lines} as text, or {@code json} under {@code -o json}. */
  protected final void print(List<String> lines, JsonNode json) {
    PrintWriter out = spec.commandLine().getOut();
    (output.json() ? json.toPrettyString().lines().toList() : lines)
        .forEach(line -> out.println(Printable.line(line)));
    out.flush();
  }

  /** Prints a note to stderr. */
  protected final void say(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(Printable.line(line));
    err.flush();
  }

  protected final ProgressLine progressLine() {
    return new ProgressLine(shell());
  }

  protected final Shell shell() {
    Shell process = Shell.ofProcess();
    return new Shell(
        spec.commandLine().getOut(),
        spec.commandLine().getErr(),
        process.environment(),
        process.terminal(),
        process.random());
  }
}
