package org.alphadelta.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.Callable;
import org.alphadelta.core.Printable;
import picocli.CommandLine.Option;

/**
 * Base of all commands: help, output as text or JSON, exit code 0 unless {@link #run} returns
 * another. {@link Failures} turns exceptions into exit codes.
 */
public abstract class AdnCommand extends HelpOptions implements Callable<Integer> {
  private final Shell shell;
  private final ProgressLine progress;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "How to print (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  protected AdnCommand(Shell shell) {
    this.shell = shell;
    this.progress = new ProgressLine(shell);
  }

  /** Executes the command. Anything thrown becomes one line and an exit code. */
  protected abstract int run() throws Exception;

  @Override
  public final Integer call() throws Exception {
    try {
      return run();
    } finally {
      progress.erase();
      shell.out().flush();
    }
  }

  public final ProgressLine progress() {
    return progress;
  }

  protected final Shell shell() {
    return shell;
  }

  protected final OutputFormat format() {
    return format;
  }

  /** Prints one line, or the document, as requested. */
  protected final void print(String line, JsonNode json) {
    print(List.of(line), json);
  }

  /**
   * Prints a line of data that is too much to hold in memory; returns whether anybody still reads.
   */
  protected final boolean printLine(String line) {
    progress.beforeOutput();
    shell.out().println(Printable.line(line));
    return !shell.out().checkError();
  }

  /**
   * Prints lines or the document, as requested. Nothing in them reaches the terminal as anything
   * but visible text; a line break inside a line neither.
   */
  protected final void print(List<String> lines, JsonNode json) {
    progress.erase();
    List<String> shown =
        switch (format) {
          case TEXT -> lines;
          case JSON -> json.toPrettyString().lines().toList();
        };
    shown.forEach(line -> shell.out().println(Printable.line(line)));
    shell.out().flush();
  }
}
