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
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Labeled;

/**
 * Says in a screen of text what a run did and found. It reads the JSON of {@link Outcome#json}, so
 * that a stored result is shown like a fresh one.
 */
public final class ResultText {
  private static final int MAX_FINDINGS = 3;
  private static final int MAX_OUTPUT_LINES = 8;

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
    Table table = new Table().row(headline(run)).row(run.path("summary").asText());
    if (run.hasNonNull("diagnosis")) {
      table.row("");
      diagnosis(run).forEach(table::row);
    }
    if (!run.path("operations").isEmpty()) {
      table.row("").row("Operations");
      run.path("operations").forEach(one -> operation(one, table));
    }
    if (!run.path("rules").isEmpty()) {
      table.row("").row("Attacks and faults");
      run.path("rules").forEach(rule -> rule(rule, run, table));
    }
    JsonNode transfers = run.path("transfers");
    if (transfers.path("sent").asLong() > 0) {
      table
          .row("")
          .row(
              "Transfers: %s sent, %s final, %s refused"
                  .formatted(
                      transfers.path("sent"), transfers.path("final"), transfers.path("refused")));
    }
    table.row("").row("Properties");
    Map<String, List<String>> idle = new TreeMap<>();
    for (JsonNode property : run.path("properties")) {
      if (property.path("verdict").asText().equals(Verdict.NOT_CHECKED.label())) {
        String why = property.path("findings").isEmpty() ? "nothing arose" : "no relays";
        idle.computeIfAbsent(why, first -> new ArrayList<>()).add(property.path("name").asText());
      } else {
        property(property, table);
      }
    }
    idle.forEach(
        (why, names) -> table.row("", "not checked (" + why + "): " + String.join(", ", names)));
    Table files = new Table().row("");
    if (!run.path("culprits").isEmpty()) {
      List<String> names = Streams.stream(run.path("culprits")).map(JsonNode::asText).toList();
      files.row("Culprits", String.join(", ", names));
    }
    for (String key : List.of("Report", "Smallest", "Replay")) {
      JsonNode value = run.path(key.toLowerCase(Locale.ROOT));
      if (value.isTextual()) {
        files.row(key, value.asText());
      }
    }
    if (run.hasNonNull("diagnosis") && run.hasNonNull("report") && mode(run) == Mode.SIM) {
      files.row(
          "Inspect", run.path("replay").asText() + " --until " + moment(run.path("diagnosis")));
    }
    return Stream.concat(table.lines().stream(), files.lines().stream()).toList();
  }

  /** Returns the lines for the {@link Diagnosis} of a result, or none if it has none. */
  public static List<String> diagnosis(JsonNode result) {
    JsonNode found = result.path("diagnosis");
    if (!found.isObject()) {
      return List.of();
    }
    JsonNode operation = result.path("operations").path(found.path("operation").asInt() - 1);
    String during =
        ", operation %s (%s): %s"
            .formatted(
                operation.path("number").asText(),
                name(operation),
                operation.path("outcome").asText());
    Table table = new Table().row("At " + moment(found) + (operation.isObject() ? during : ""));
    JsonNode command = found.path("command");
    if (command.isObject()) {
      table.row(
          "  Last command ("
              + moment(command)
              + ", "
              + command.path("ending").asText()
              + "): "
              + command.path("line").asText());
      List<String> output = Streams.stream(command.path("output")).map(JsonNode::asText).toList();
      Diagnosis.excerpt(output, MAX_OUTPUT_LINES).forEach(line -> table.row("  | " + line));
    }
    for (JsonNode node : found.path("nodes")) {
      JsonNode conditions = node.path("conditions");
      table.row(
          "",
          name(node),
          node.path("state").asText() + (conditions.isEmpty() ? "; no conditions" : ""));
      for (JsonNode one : conditions) {
        table.row(
            "",
            "",
            "%s %s: %s"
                .formatted(
                    one.path("severity").asText(),
                    one.path("code").asText(),
                    one.path("sentence").asText()));
      }
    }
    return table.lines();
  }

  private static String moment(JsonNode timed) {
    return Diagnosis.moment(timed.path("millis").asLong());
  }

  private static void operation(JsonNode one, Table table) {
    String time = String.format(Locale.ROOT, "%.1f s, ", one.path("millis").asLong() / 1_000.0);
    table.row("", one.path("number").asText(), name(one), time + one.path("outcome").asText());
    one.path("reason")
        .asText()
        .lines()
        .limit(1)
        .forEach(reason -> table.row("", "", "  " + reason));
  }

  private static void rule(JsonNode rule, JsonNode run, Table table) {
    long fired = rule.path("fired").asLong();
    String idle = run.path("verdict").asText().equals("unknown") ? "UNKNOWN" : "-";
    table.row(
        "",
        fired > 0 ? "ok" : idle,
        name(rule),
        fired > 0 ? "fired " + times(fired) : "never fired");
  }

  private static void property(JsonNode property, Table table) {
    long checked = property.path("checked").asLong();
    String mark =
        switch (property.path("verdict").asText()) {
          case "valid" -> "ok";
          case "invalid" -> "VIOLATED";
          default -> "UNKNOWN";
        };
    table.row("", mark, name(property), checked == 0 ? "" : times(checked));
    Streams.stream(property.path("findings"))
        .limit(MAX_FINDINGS)
        .forEach(finding -> table.row("", "", "  " + finding.path("sentence").asText()));
  }

  private static String name(JsonNode row) {
    return row.path("name").asText();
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
                  + (mode(run) == Mode.ENGINE ? "" : " All logs are beside it, in merged.log.");
          default ->
              "see the lines marked UNKNOWN. "
                  + (run.path("operations").isEmpty()
                      ? "More heights, a higher chance or a longer end.at-most usually let a run test all that it should."
                      : "What the operators typed, and why it was refused, is in merged.log beside the report.");
        };
  }
}
