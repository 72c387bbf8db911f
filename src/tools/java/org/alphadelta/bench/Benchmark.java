package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base of benchmark commands. It validates the options, runs the measurement and prints the
 * report.
 */
abstract class Benchmark extends HelpOptions implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private final OutputOption output = new OutputOption();

  /** Returns a one-line error message for the first invalid option, if there is one. */
  abstract Optional<String> usageError();

  /** Runs the benchmark and returns its report, a record or map that {@link Json} can write. */
  abstract Object measure() throws IOException;

  @Override
  public final Integer call() throws IOException {
    Optional<String> usageError = usageError();
    if (usageError.isPresent()) {
      throw OperatorError.usage(usageError.get());
    }
    String report = Json.write(measure()).utf8();
    PrintWriter out = spec.commandLine().getOut();
    if (output.json()) {
      out.println(report);
    } else {
      print(out, "", Json.parse(report));
    }
    out.flush();
    return ExitCode.DONE;
  }

  /** Prints a line of progress on stderr. */
  final void say(String line) {
    spec.commandLine().getErr().println(line);
  }

  /**
   * Prints a JSON report as text, one value per line. A nested value is prefixed with the names of
   * the JSON objects that contain it.
   */
  private static void print(PrintWriter out, String prefix, JsonNode figures) {
    for (Map.Entry<String, JsonNode> figure : figures.properties()) {
      String name = prefix + figure.getKey().replace('_', ' ') + ": ";
      JsonNode value = figure.getValue();
      if (value.isObject()) {
        print(out, name, value);
      } else if (value.path(0).isObject()) {
        value.forEach(each -> print(out, prefix, each));
      } else {
        out.println(name + value);
      }
    }
  }

  /** Returns an error message if any of an option's values is outside the inclusive range. */
  static Optional<String> outside(String option, List<Integer> found, int least, int most) {
    return found.stream()
        .filter(one -> one < least || one > most)
        .findFirst()
        .flatMap(one -> LoadOptions.wrong(option, one, least + " to " + most));
  }
}
