package org.alphadelta.chaos.run;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;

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
  public Map<String, Long> fired() {
    Map<String, Long> fired = new LinkedHashMap<>();
    result.rules().forEach(rule -> fired.merge(rule.does(), rule.fired(), Long::sum));
    return fired;
  }

  /** Returns the validators whose own signatures prove that they caused a violation. */
  public List<String> culprits() {
    return result.violated().stream()
        .flatMap(property -> property.findings().stream())
        .flatMap(finding -> finding.culprits().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the content of {@code result.json}. It has the same keys whatever the verdict. */
  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("verdict", verdict().label())
        .put("summary", result.summary())
        .put("scenario", scenario.name())
        .put("mode", mode.label())
        .put("seed", scenario.seed());
    culprits().forEach(json.putArray("culprits")::add);
    ArrayNode properties = json.putArray("properties");
    result.properties().forEach(property -> fill(properties.addObject(), property));
    ArrayNode operations = json.putArray("operations");
    for (Result.OperationResult one : result.operations()) {
      operations
          .addObject()
          .put("number", one.number())
          .put("name", one.name())
          .put("millis", one.millis())
          .put("outcome", one.outcome());
    }
    ObjectNode fired = json.putObject("fired");
    fired().forEach(fired::put);
    ArrayNode rules = json.putArray("rules");
    for (Result.RuleCount rule : result.rules()) {
      rules.addObject().put("name", rule.id()).put("does", rule.does()).put("fired", rule.fired());
    }
    putPath(json, "directory", directory.map(RunDirectory::path));
    putPath(json, "report", directory.map(RunDirectory::report));
    putPath(json, "smallest", directory.map(RunDirectory::smallest));
    return json.put("replay", replay);
  }

  private static void putPath(ObjectNode json, String key, Optional<Path> path) {
    json.put(key, path.filter(Files::exists).map(Path::toString).orElse(null));
  }

  private static void fill(ObjectNode json, Result.PropertyResult property) {
    json.put("name", property.name())
        .put("description", property.description())
        .put("verdict", property.verdict().label())
        .put("checked", property.checked());
    ArrayNode findings = json.putArray("findings");
    for (Result.Finding finding : property.findings()) {
      ObjectNode one = findings.addObject().put("sentence", finding.sentence());
      finding.nodes().forEach(one.putArray("nodes")::add);
      finding.culprits().forEach(one.putArray("culprits")::add);
      one.put("chain", finding.chain().map(chain -> chain.label()).orElse(null));
      one.putNull("height").put("entry", finding.entry());
      finding.height().ifPresent(height -> one.put("height", height));
    }
  }
}
