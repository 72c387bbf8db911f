package org.alphadelta.chaos.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Labeled;

/**
 * Says in a screen of text what a run did and found. It reads the JSON of {@link Outcome#json}, so
 * that a stored result is shown like a fresh one.
 */
public final class ResultText {
  private static final int MAX_FINDINGS = 3;

  private ResultText() {}

  /** Returns, for example, "VALID one-equivocator, simulated, seed 1". */
  public static String headline(JsonNode run) {
    return Strings.padEnd(run.path("verdict").asText().toUpperCase(Locale.ROOT), 9, ' ')
        + run.path("scenario").asText()
        + ", "
        + mode(run).words()
        + ", seed "
        + run.path("seed").asText();
  }

  public static List<String> lines(JsonNode run) {
    List<String> lines = new ArrayList<>(List.of(headline(run), run.path("summary").asText()));
    int width =
        Stream.of("operations", "rules", "properties")
            .flatMap(key -> Streams.stream(run.path(key)))
            .mapToInt(row -> row.path("name").asText().length() + 2)
            .max()
            .orElse(0);
    if (!run.path("operations").isEmpty()) {
      lines.addAll(List.of("", "Operations"));
      run.path("operations").forEach(one -> lines.add(operation(one, width)));
    }
    if (!run.path("rules").isEmpty()) {
      lines.addAll(List.of("", "Attacks and faults"));
      run.path("rules").forEach(rule -> lines.add(rule(rule, run, width)));
    }
    lines.addAll(List.of("", "Properties"));
    Map<String, List<String>> idle = new TreeMap<>();
    for (JsonNode property : run.path("properties")) {
      if (property.path("verdict").asText().equals(Verdict.NOT_CHECKED.label())) {
        String why = property.path("findings").isEmpty() ? "nothing arose" : "no relays";
        idle.computeIfAbsent(why, first -> new ArrayList<>()).add(property.path("name").asText());
      } else {
        property(property, width, lines);
      }
    }
    idle.forEach(
        (why, names) -> lines.add("  not checked (" + why + "): " + String.join(", ", names)));
    lines.add("");
    if (!run.path("culprits").isEmpty()) {
      List<String> names = Streams.stream(run.path("culprits")).map(JsonNode::asText).toList();
      lines.add("Culprits  " + String.join(", ", names));
    }
    for (String key : List.of("Report", "Smallest", "Replay")) {
      JsonNode value = run.path(key.toLowerCase(Locale.ROOT));
      if (value.isTextual()) {
        lines.add(Strings.padEnd(key, 10, ' ') + value.asText());
      }
    }
    return lines;
  }

  private static String operation(JsonNode one, int width) {
    String time = String.format(Locale.ROOT, "%.1f s, ", one.path("millis").asLong() / 1_000.0);
    return row(one.path("number").asText(), one, width, time + one.path("outcome").asText());
  }

  private static String rule(JsonNode rule, JsonNode run, int width) {
    long fired = rule.path("fired").asLong();
    return row(
        fired > 0 ? "ok" : run.path("verdict").asText().equals("unknown") ? "UNKNOWN" : "-",
        rule,
        width,
        fired == 0 ? "never fired" : "fired " + times(fired));
  }

  private static void property(JsonNode property, int width, List<String> lines) {
    long checked = property.path("checked").asLong();
    String mark =
        switch (property.path("verdict").asText()) {
          case "valid" -> "ok";
          case "invalid" -> "VIOLATED";
          default -> "UNKNOWN";
        };
    lines.add(row(mark, property, width, checked == 0 ? "" : times(checked)));
    Streams.stream(property.path("findings"))
        .limit(MAX_FINDINGS)
        .forEach(finding -> lines.add(" ".repeat(14) + finding.path("sentence").asText()));
  }

  private static String row(String mark, JsonNode named, int width, String count) {
    return ("  "
            + Strings.padEnd(mark, 10, ' ')
            + Strings.padEnd(named.path("name").asText(), width, ' ')
            + count)
        .stripTrailing();
  }

  private static Mode mode(JsonNode run) {
    return Labeled.of(Mode.class, run.path("mode").asText()).orElse(Mode.REAL);
  }

  private static String times(long count) {
    return count == 1 ? "once" : String.format(Locale.ROOT, "%,d times", count);
  }

  /** Returns the sentence that says what to do after this run. */
  public static String nextStep(JsonNode run) {
    boolean simulated = mode(run) != Mode.REAL;
    return "Next: "
        + switch (run.path("verdict").asText()) {
          case "valid" ->
              "open the report in a browser"
                  + (simulated ? ", or try other seeds with --runs 20." : ".");
          case "invalid" ->
              "open the report in a browser. It shows the messages around the failure."
                  + (mode(run) == Mode.ENGINE ? "" : " The nodes' logs are beside it, in logs/.");
          default ->
              "see the lines marked UNKNOWN. "
                  + (run.path("operations").isEmpty()
                      ? "More heights, a higher chance or a longer end.at-most usually let a run test all that it should."
                      : "What the operators typed, and why it was refused, is in commands.sh beside the report.");
        };
  }
}
