package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ResultText;

/** The text for the result of one or several runs: the worst run in full, and then the totals. */
final class BatchText {
  private static final int MAX_LISTED_RUNS = 20;
  private static final int MAX_DETAILED_RUNS = 4;
  private static final String INDENT = " ".repeat(11);

  private BatchText() {}

  static List<String> lines(JsonNode result) {
    List<String> lines = new ArrayList<>(ResultText.lines(result));
    List<JsonNode> runs = Streams.stream(result.path("runs")).toList();
    if (runs.size() > 1) {
      lines.addAll(List.of("", totals(runs)));
      runs.stream()
          .filter(run -> runs.size() <= MAX_LISTED_RUNS || !verdict(run).equals("valid"))
          .limit(MAX_LISTED_RUNS)
          .forEach(run -> lines.addAll(listed(run, runs.size())));
    }
    lines.add("");
    result.path("disagreements").forEach(sentence -> lines.add(sentence.asText()));
    if (!result.path("disagreements").isEmpty()) {
      lines.add("Next: open the reports of both modes, and compare what fired.");
    } else if (runs.size() > 1 && verdict(result).equals("valid")) {
      lines.add("Next: open the report in a browser.");
    } else {
      lines.add(ResultText.nextStep(result));
    }
    return lines;
  }

  private static List<String> listed(JsonNode run, int runs) {
    String headline = "  " + ResultText.headline(run);
    return runs > MAX_DETAILED_RUNS
        ? List.of(headline)
        : List.of(
            headline,
            INDENT + run.path("summary").asText(),
            INDENT + run.path("report").asText("Its files were not kept."));
  }

  private static String totals(List<JsonNode> runs) {
    Map<String, Long> counts =
        runs.stream().collect(Collectors.groupingBy(BatchText::verdict, Collectors.counting()));
    List<String> parts = new ArrayList<>();
    for (Verdict verdict : Verdict.values()) {
      if (counts.containsKey(verdict.label())) {
        parts.add(counts.get(verdict.label()) + " " + verdict.label());
      }
    }
    return runs.size()
        + " runs: "
        + String.join(", ", parts)
        + (counts.size() == 1 ? ". The first" : ". The worst")
        + " is shown above.";
  }

  private static String verdict(JsonNode run) {
    return run.path("verdict").asText();
  }
}
