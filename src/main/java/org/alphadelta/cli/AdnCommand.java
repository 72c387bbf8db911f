package org.alphadelta.cli;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.alphadelta.core.Printable;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * Base class of all commands. It provides {@code --help} and prints results as text or JSON.
 *
 * <p>{@link Failures} turns the exceptions of a command into messages and exit codes.
 */
public abstract class AdnCommand extends HelpOptions implements Callable<Integer> {

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "Output format (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  @Spec private CommandSpec spec = CommandSpec.create();
  private Supplier<ValidatorNames> nameSource = () -> KnownNames.readFromHomeOrNode(spec);
  private Optional<ValidatorNames> names = Optional.empty();

  private Optional<ProgressLine> progress = Optional.empty();
  private SuggestedCommands suggestions = SuggestedCommands.UNCHANGED;

  /** Runs the command and returns its exit code. {@link Failures} reports any exception. */
  protected abstract int run() throws Exception;

  @Override
  public final Integer call() throws Exception {
    suggestions = SuggestedCommands.of(spec.commandLine());
    progress = Optional.of(new ProgressLine(shell()));
    try {
      return run();
    } finally {
      progress().erase();
      shell().out().flush();
    }
  }

  public final ProgressLine progress() {
    return progress.orElseThrow();
  }

  /** Returns the context of the {@link RootCommand}. A constructor cannot call this yet. */
  protected final CliContext context() {
    return ((RootCommand) spec.root().userObject()).context.with(suggestions);
  }

  protected final Shell shell() {
    return context().shell();
  }

  protected final OutputFormat format() {
    return format;
  }

  /** Returns the names from the command's {@code --home}, or else from its {@code --node}. */
  protected ValidatorNames validatorNames() {
    if (names.isEmpty()) {
      names = Optional.of(nameSource.get());
    }
    return names.orElseThrow();
  }

  /** Replaces the source of {@link #names}, which is asked once, and only if a name is needed. */
  protected final void setNameSource(Supplier<ValidatorNames> source) {
    nameSource = source;
  }

  private String formatLine(String line) {
    boolean isNamed =
        format == OutputFormat.TEXT
            && !getClass().isAnnotationPresent(ShowsAddresses.class)
            && ValidatorNames.textContainsAddress(line);
    String named = isNamed ? validatorNames().nameAddressesIn(line) : line;
    return Printable.escapeLine(format == OutputFormat.TEXT ? suggestions.complete(named) : named);
  }

  /** Writes a note or a warning to standard error. */
  protected final void printNote(String line) {
    shell().printNote(line);
  }

  /** Prints {@code line} under {@code -o text}, or {@code json} under {@code -o json}. */
  protected final void print(String line, Object json) {
    print(List.of(line), json);
  }

  protected final void print(Table table, Object json) {
    print(table.lines(), json);
  }

  /**
   * Prints one line of a result that is too large to hold in memory.
   *
   * @return false if standard output is closed, so that the caller can stop
   */
  protected final boolean printLine(String line) {
    progress().eraseBeforeOutput();
    shell().out().println(formatLine(line));
    return !shell().out().checkError();
  }

  /** Like {@link #printLine}, with one write for all lines. */
  protected final boolean printLines(List<String> lines) {
    progress().eraseBeforeOutput();
    lines.forEach(line -> shell().out().append(formatLine(line)).append(System.lineSeparator()));
    return !shell().out().checkError();
  }

  /**
   * Prints {@code lines} under {@code -o text}, or {@code json} under {@code -o json}.
   *
   * <p>{@code json} is a record that {@link Json} can write, or a JSON tree. Control characters and
   * line breaks within a line are escaped, because the text may come from an untrusted node.
   */
  protected final void print(List<String> lines, Object json) {
    tryPrint(lines, json);
  }

  /**
   * Like {@link #print(List, Object)}.
   *
   * @return false if not even the first line was taken, as by a pipe whose reader has gone
   */
  protected final boolean tryPrint(List<String> lines, Object json) {
    progress().erase();
    List<String> shown =
        switch (format) {
          case TEXT -> lines;
          case JSON ->
              (json instanceof JsonNode tree ? tree : Json.toTree(json))
                  .toPrettyString()
                  .lines()
                  .toList();
        };
    boolean hasReader = false;
    for (String line : shown) {
      shell().out().println(formatLine(line));
      hasReader = hasReader || !shell().out().checkError();
    }
    shell().out().flush();
    return hasReader;
  }
}
