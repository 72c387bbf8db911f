package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that checks its options, measures, and prints figures. */
abstract class Benchmark implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-o", "--output"},
      description = "text or json (default: text).")
  private OutputFormat format = OutputFormat.TEXT;

  /** The first option that cannot be, in one line. */
  abstract Optional<String> mistake();

  abstract ObjectNode measure() throws IOException;

  @Override
  public final Integer call() throws IOException {
    Optional<String> mistake = mistake();
    if (mistake.isPresent()) {
      spec.commandLine().getErr().println(mistake.get());
      return ExitCode.USAGE;
    }
    Figures.print(spec, format, measure());
    return ExitCode.DONE;
  }

  /** Why one of an option's numbers is out of its range, both ends of which are allowed. */
  static Optional<String> outside(String option, List<Integer> found, int least, int most) {
    return found.stream()
        .filter(one -> one < least || one > most)
        .findFirst()
        .flatMap(one -> LoadOptions.wrong(option, one, least + " to " + most));
  }
}
