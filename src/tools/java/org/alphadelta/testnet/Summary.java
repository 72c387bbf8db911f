package org.alphadelta.testnet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Labeled;

/** The result of a run, as a table for users and as JSON for scripts. */
record Summary(
    Optional<ScenarioStep> until,
    double seconds,
    long seed,
    List<Check> checks,
    List<SummaryRow> nodes) {

  enum Result implements Labeled {
    /** All steps ran and all checks passed. */
    COMPLETE,
    /** The run stopped early because of {@code --until}, and all checks passed. */
    PARTIAL,
    FAILED
  }

  private static final String FORM = "%-4s %-5s %-11s %7s %7s  %-9.8s %-9.8s %-9s %s";

  Summary {
    checks = List.copyOf(checks);
    nodes = List.copyOf(nodes);
  }

  boolean passed() {
    return !checks.isEmpty() && checks.stream().allMatch(Check::ok);
  }

  Result result() {
    if (!passed()) {
      return Result.FAILED;
    }
    return until.isEmpty() ? Result.COMPLETE : Result.PARTIAL;
  }

  /** Returns the address of the web console of the first node that has responded. */
  Optional<String> console() {
    return nodes.stream()
        .filter(row -> row.generation() >= 0)
        .findFirst()
        .map(row -> row.rest() + "/");
  }

  /** Returns the content of {@code summary.json}. */
  JsonNode json() {
    record Document(
        String result,
        double seconds,
        long seed,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> until,
        List<Check> checks,
        List<SummaryRow> nodes) {}
    return Json.tree(
        new Document(
            result().label(),
            Math.round(seconds * 10) / 10.0,
            seed,
            until.map(ScenarioStep::label),
            checks,
            nodes));
  }

  /** Returns the table of nodes, followed by the verdict. */
  String text() {
    List<String> lines = new ArrayList<>();
    lines.add("node vote  network       alpha   delta  genesis a genesis d journal   REST");
    for (SummaryRow row : nodes) {
      lines.add(
          String.format(
              Locale.ROOT,
              FORM,
              row.name(),
              row.vote(),
              row.generation() < 0 ? "-" : row.network() + " g" + row.generation(),
              shown(row.alpha().height()),
              shown(row.delta().height()),
              shown(row.alpha().genesisHash()),
              shown(row.delta().genesisHash()),
              row.journal(),
              row.rest()));
    }
    lines.add("");
    checks.stream()
        .filter(c -> !c.ok())
        .forEach(c -> lines.add("FAILED " + c.name() + ": " + c.detail()));
    lines.add(verdict());
    return String.join("\n", lines);
  }

  private String verdict() {
    String measured =
        String.format(Locale.ROOT, "%d checks, %.1f s, seed %d", checks.size(), seconds, seed);
    if (!passed()) {
      long failed = checks.stream().filter(c -> !c.ok()).count();
      return "MISSION FAILED: " + failed + " of " + measured;
    }
    return until
        .map(step -> "Stopped after step '" + step + "' as requested. All passed: " + measured)
        .orElse("MISSION COMPLETE. All passed: " + measured);
  }

  private static String shown(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
