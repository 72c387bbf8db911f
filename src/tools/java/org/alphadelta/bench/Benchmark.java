package org.alphadelta.bench;

import java.io.IOException;
import java.util.Map;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.ToolCommand;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * The base of benchmark commands. It validates the options, runs the measurement and prints the
 * report.
 */
abstract class Benchmark extends ToolCommand {
  static final int MAX_VALIDATORS = 100;

  /** Throws a usage error for the first invalid option, if there is one. */
  void checkOptions() {}

  /** Runs the benchmark and returns its report, a record or map that {@link Json} can write. */
  abstract Object measure() throws IOException;

  @Override
  public final Integer call() throws IOException {
    checkOptions();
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

  /** Throws a usage error if an option's value is outside the inclusive range. */
  static void requireWithin(String option, int found, int least, int most) {
    if (found < least || found > most) {
      throw invalidOptionError(option, found, least + " to " + most);
    }
  }

  static OperatorError invalidOptionError(String option, Object found, String expected) {
    return OperatorError.usage(option + ": found " + found + ", expected " + expected);
  }
}
