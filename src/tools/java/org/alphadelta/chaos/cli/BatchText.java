package org.alphadelta.chaos.cli;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Quantities;
import tools.jackson.databind.JsonNode;

/**
 * The text for the result of one or several runs: the worst run, unless all are valid, and then one
 * table.
 */
final class BatchText {
  /** Of more runs, the table has only the first of those that are not valid. */
  private static final int MAX_LISTED_RUNS = 50;

  private BatchText() {}

  static List<String> formatLines(JsonNode result, boolean details) {
    List<JsonNode> runs = Streams.stream(result.path("runs")).toList();
    List<JsonNode> notRun = Streams.stream(result.path("not_run")).toList();
    List<String> lines = new ArrayList<>();
    if (runs.isEmpty() || (runs.size() + notRun.size() == 1 && result.hasNonNull("report"))) {
      lines.addAll(ResultText.lines(result, details));
      lines.addAll(List.of("", ResultText.nextStep(result)));
      return lines;
    }
    if (details || (!runs.stream().allMatch(BatchText::isValid) && result.hasNonNull("report"))) {
      lines.addAll(ResultText.lines(result, details));
      lines.add("");
    }
    lines.addAll(tabulate(runs, notRun));
    lines.addAll(List.of("", formatTotals(result, runs, notRun.size())));
    result.path("disagreements").forEach(sentence -> lines.add(sentence.asString("")));
    Table files = new Table();
    if (isValid(result) && result.hasNonNull("report")) {
      files.row("Report", result.path("report").asString(""));
    }
    if (result.hasNonNull("junit")) {
      files.row("JUnit", result.path("junit").asString(""));
    }
    lines.addAll(files.lines());
    if (!result.path("disagreements").isEmpty()) {
      lines.add("Next: open the reports of both modes, and compare what fired.");
    }
    return lines;
  }

  private static List<String> tabulate(List<JsonNode> runs, List<JsonNode> notRun) {
    boolean listsAll = runs.size() + notRun.size() <= MAX_LISTED_RUNS;
    Table table = new Table().row("scenario", "on", "seed", "verdict", "time");
    List<JsonNode> listed =
        runs.stream().filter(run -> listsAll || !isValid(run)).limit(MAX_LISTED_RUNS).toList();
    for (JsonNode run : listed) {
      addRow(table, run, isValid(run) ? verdict(run) : verdict(run).toUpperCase(Locale.ROOT));
      if (!isValid(run)) {
        table.row("  " + run.path("summary").asString("").lines().findFirst().orElse(""));
        table.row("  " + run.path("replay").asString(""));
      }
    }
    if (listsAll) {
      notRun.forEach(run -> addRow(table, run, "not run"));
    }
    return listsAll || !listed.isEmpty() ? table.lines() : List.of();
  }

  private static void addRow(Table table, JsonNode run, String verdict) {
    table.row(
        run.path("scenario").asString(""),
        run.path("mode").asString(""),
        run.path("seed").asString(""),
        verdict,
        formatSeconds(run));
  }

  private static String formatSeconds(JsonNode timed) {
    return Math.round(timed.path("wall_millis").asLong(0) / 1_000.0) + " s";
  }

  private static String formatTotals(JsonNode result, List<JsonNode> runs, int notRun) {
    List<String> parts = new ArrayList<>();
    for (Verdict verdict : Verdict.values()) {
      long count = runs.stream().filter(run -> verdict(run).equals(verdict.label())).count();
      if (count > 0) {
        parts.add(count + " " + verdict.label());
      }
    }
    if (notRun > 0) {
      parts.add(notRun + " not run");
    }
    return Quantities.formatCount(runs.size() + notRun, "run")
        + " in "
        + formatSeconds(result)
        + ": "
        + String.join(", ", parts)
        + ".";
  }

  private static boolean isValid(JsonNode run) {
    return verdict(run).equals(Verdict.VALID.label());
  }

  private static String verdict(JsonNode run) {
    return run.path("verdict").asString("");
  }
}
