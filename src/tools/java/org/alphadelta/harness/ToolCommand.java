package org.alphadelta.harness;

import java.util.concurrent.Callable;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Printable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that prints its progress on stderr, and its result as text or JSON on stdout. */
public abstract class ToolCommand extends HelpOptions implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "Output format (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  protected final boolean wantsJson() {
    return format == OutputFormat.JSON;
  }

  /** Prints a line of the result. */
  protected final void print(Object line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  /** Prints a line of progress. */
  protected final void say(String line) {
    spec.commandLine().getErr().println(Printable.escapeLine(line));
    spec.commandLine().getErr().flush();
  }

  /** Returns this process's shell, with the command's own streams. */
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
