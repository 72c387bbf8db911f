package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.ToolCommand;

/**
 * The base of benchmark commands. It validates the options, runs the measurement and prints the
 * report.
 */
abstract class Benchmark extends ToolCommand {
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
    if (wantsJson()) {
      print(report);
    } else {
      printFigures("", Json.parse(report));
    }
    return ExitCode.DONE;
  }

  /**
   * Prints a JSON report as text, one value per line. A nested value is prefixed with the names of
   * the JSON objects that contain it.
   */
  private void printFigures(String prefix, JsonNode figures) {
    for (Map.Entry<String, JsonNode> figure : figures.properties()) {
      String name = prefix + figure.getKey().replace('_', ' ') + ": ";
      JsonNode value = figure.getValue();
      if (value.isObject()) {
        printFigures(name, value);
      } else if (value.path(0).isObject()) {
        value.forEach(each -> printFigures(prefix, each));
      } else {
        print(name + value);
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
