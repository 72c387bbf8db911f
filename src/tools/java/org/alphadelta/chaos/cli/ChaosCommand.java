package org.alphadelta.chaos.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.harness.ToolCommand;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Base class of the commands that know the catalogue. It adds {@code --with} and {@code -o}. */
public abstract class ChaosCommand extends ToolCommand {

  @Option(
      names = "--with",
      paramLabel = "FILE",
      description =
          "Java source file, jar or class directory with your own behaviours, operations, workloads and properties. FILE#CLASS takes only that class of a jar or directory. Repeatable.")
  private List<Path> jars = new ArrayList<>();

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
    (wantsJson() ? json.toPrettyString().lines().toList() : lines)
        .forEach(line -> print(Printable.escapeLine(line)));
  }

  /** Begins to show progress. Close it before the result is printed. */
  final RunProgress startProgressDisplay() {
    return new RunProgress(progressLine(), this::say);
  }

  protected final ProgressLine progressLine() {
    return new ProgressLine(shell());
  }
}
