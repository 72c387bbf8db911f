package org.alphadelta.harness;

import java.util.concurrent.Callable;
import org.alphadelta.cli.HelpOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that prints its progress on stderr, and its result as text or JSON on stdout. */
public abstract class ToolCommand extends HelpOptions implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final OutputOption output = new OutputOption();

  protected final boolean wantsJson() {
    return output.json();
  }

  /** Prints a line of the result. */
  protected final void print(Object line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  /** Prints a line of progress. */
  protected final void say(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }
}
