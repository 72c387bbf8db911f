package org.alphadelta.chaos.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A run that has been checked.
 *
 * @param directory the run's files, or empty if they were not kept
 * @param replay the command line that repeats the run
 */
public record Outcome(
    Scenario scenario, Mode mode, Result result, Optional<RunDirectory> directory, String replay) {
  public Verdict verdict() {
    return result.verdict();
  }

  /** Returns 0 for valid, 3 for invalid and 4 for unknown. */
  public static int exitCode(Verdict verdict) {
    return switch (verdict) {
      case VALID -> ExitCode.DONE;
      case INVALID -> ExitCode.NO;
      case UNKNOWN, NOT_CHECKED -> ExitCode.CANNOT_TELL;
    };
  }

  /** Returns how often each behaviour and fault acted. Rules of the same kind are added up. */
  public Map<String, Long> firedCounts() {
    Map<String, Long> fired = new LinkedHashMap<>();
    result.rules().forEach(rule -> fired.merge(rule.does(), rule.fired(), Long::sum));
    return fired;
  }

  /** Returns the validators whose own signatures prove that they caused a violation. */
  public List<String> culprits() {
    return result.violatedProperties().stream()
        .flatMap(property -> property.findings().stream())
        .flatMap(finding -> finding.culprits().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the content of {@code result.json}. It has the same keys whatever the verdict. */
  public ObjectNode toJson() {
    ObjectNode json = HistoryJson.toJson(result);
    json.put("scenario", scenario.name()).put("mode", mode.label()).put("seed", scenario.seed());
    culprits().forEach(json.putArray("culprits")::add);
    firedCounts().forEach(json.putObject("fired")::put);
    putPath(json, "directory", directory.map(RunDirectory::path));
    putPath(json, "report", directory.map(RunDirectory::report));
    putPath(json, "smallest", directory.map(RunDirectory::smallest));

    return json.put("replay", replay);
  }

  private static void putPath(ObjectNode json, String key, Optional<Path> path) {
    json.put(key, path.filter(Files::exists).map(Path::toString).orElse(null));
  }
}
