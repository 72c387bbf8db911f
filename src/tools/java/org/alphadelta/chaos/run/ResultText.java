package org.alphadelta.chaos.run;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Quantities;
import tools.jackson.databind.JsonNode;

/**
 * Says in a few lines what a run has found. It reads the JSON of {@link Outcome#toJson}, so that a
 * stored result is shown like a fresh one.
 */
public final class ResultText {
  private static final String MORE = " (see --details)";
  private static final int MAX_DOUBTS = 3;
  private static final int MAX_EVIDENCE_LINES = 20;

  private static final int MAX_NODES = 4;
  private static final int MAX_OUTPUT_LINES = 8;

  private ResultText() {}

  /** Returns, for example, "VALID one-equivocator, simulated, seed 1". */
  public static String headline(JsonNode run) {
    return Strings.padEnd(run.path("verdict").asString("").toUpperCase(Locale.ROOT), 9, ' ')
        + run.path("scenario").asString("")
        + ", "
        + mode(run).words()
        + ", seed "
        + run.path("seed").asString("");
  }

  /** Returns the verdict, its evidence, and the files and commands with which to go on. */
  public static List<String> lines(JsonNode run) {
    return lines(run, false);
  }

  /**
   * With {@code details}, nothing is left out, and the tables of operations, rules and properties
   * follow.
   */
  public static List<String> lines(JsonNode run, boolean details) {
    List<String> lines = new ArrayList<>(List.of(headline(run)));
    List<String> findings = describeFindings(run, details);
    lines.addAll(findings.isEmpty() ? List.of(run.path("summary").asString("")) : findings);

    if (details || findings.isEmpty()) {
      lines.addAll(texts(run.path("costs").path("sentences")));
    }
    if (run.hasNonNull("diagnosis")) {
      lines.add("");
      lines.addAll(describeDiagnosis(run, details));
    }
    if (details) {
      lines.addAll(formatDetailTables(run));
    }
    lines.addAll(formatFilesAndCommands(run));
    return lines;
  }

  /**
   * Later findings of a property are usually consequences of its first, and properties often share
   * their evidence.
   */
  private static List<String> describeFindings(JsonNode run, boolean details) {
    String verdict = run.path("verdict").asString("");
    boolean isInvalid = verdict.equals(Verdict.INVALID.label());
    List<String> lines = new ArrayList<>();
    Set<String> shown = new HashSet<>();
    for (JsonNode property : run.path("properties")) {
      if (verdict.equals(Verdict.VALID.label())
          || !property.path("verdict").asString("").equals(verdict)) {
        continue;
      }
      List<JsonNode> findings = Streams.stream(property.path("findings")).toList();
      int most = details ? findings.size() : isInvalid ? 1 : MAX_DOUBTS;
      lines.add("");
      for (JsonNode finding : Iterables.limit(findings, most)) {
        lines.add(name(property) + ": " + finding.path("sentence").asString(""));
        List<String> evidence = new ArrayList<>();
        boolean isNew = true;
        for (String line : texts(finding.path("evidence"))) {
          isNew = line.startsWith(" ") ? isNew : shown.add(line);
          if (isNew) {
            evidence.add("  " + line);
          }
        }
        lines.addAll(shorten(evidence, details ? Integer.MAX_VALUE : MAX_EVIDENCE_LINES, "  "));
      }
      if (findings.size() > most) {
        lines.add("  " + Quantities.formatCount(findings.size() - most, "more finding") + MORE);
      }
    }
    return lines;
  }

  private static List<String> shorten(List<String> lines, int most, String indent) {
    return lines.size() <= most
        ? lines
        : Stream.concat(
                lines.stream().limit(most),
                Stream.of(indent + (lines.size() - most) + " more" + MORE))
            .toList();
  }

  private static List<String> texts(Iterable<JsonNode> values) {
    return Streams.stream(values).map(JsonNode::asString).toList();
  }

  private static List<String> formatDetailTables(JsonNode run) {
    Table table = new Table();
    if (!run.path("operations").isEmpty()) {
      table.row("").row("Operations");
      run.path("operations").forEach(one -> addOperationRow(one, table));
    }
    if (!run.path("rules").isEmpty()) {
      table.row("").row("Attacks and faults");
      run.path("rules").forEach(rule -> addRuleRow(rule, run, table));
    }
    if (!run.path("reception").isEmpty()) {
      table.row("").row("Lies and reactions");
      texts(run.path("reception")).forEach(sentence -> table.row("  " + sentence));
    }
    JsonNode transfers = run.path("transfers");
    if (transfers.path("sent").asLong(0) > 0) {
      table
          .row("")
          .row(
              "Transfers: %s sent, %s final, %s refused"
                  .formatted(
                      transfers.path("sent"), transfers.path("final"), transfers.path("refused")));
    }
    JsonNode traffic = run.path("costs").path("traffic");
    if (!traffic.isEmpty()) {
      table.row("").row("Traffic with peers");
      for (JsonNode one : traffic) {
        table.row(
            "",
            one.path("node").asString(""),
            "sent " + Quantities.formatBytes(one.path("sent_bytes").asLong(0)),
            "received " + Quantities.formatBytes(one.path("received_bytes").asLong(0)));
      }
    }
    table.row("").row("Properties");
    Map<String, List<String>> idle = new TreeMap<>();
    for (JsonNode property : run.path("properties")) {
      if (property.path("verdict").asString("").equals(Verdict.NOT_CHECKED.label())) {
        String why = property.path("findings").isEmpty() ? "nothing arose" : "no relays";
        idle.computeIfAbsent(why, first -> new ArrayList<>())
            .add(property.path("name").asString(""));
      } else {
        addPropertyRow(property, table);
      }
    }
    idle.forEach(
        (why, names) -> table.row("", "not checked (" + why + "): " + String.join(", ", names)));
    return table.lines();
  }

  private static List<String> formatFilesAndCommands(JsonNode run) {
    Table files = new Table().row("");
    if (!run.path("culprits").isEmpty()) {
      List<String> names = Streams.stream(run.path("culprits")).map(JsonNode::asString).toList();
      files.row("Culprits", String.join(", ", names));
    }
    for (String key : List.of("Report", "Smallest", "Replay")) {
      JsonNode value = run.path(key.toLowerCase(Locale.ROOT));
      if (value.isString()) {
        files.row(key, value.asString(""));
      }
    }

    if (run.hasNonNull("diagnosis") && run.hasNonNull("report") && mode(run) == Mode.SIM) {
      files.row(
          "Inspect",
          run.path("replay").asString("") + " --until " + formatMoment(run.path("diagnosis")));
    }
    return files.lines();
  }

  /**
   * Returns the lines for the {@link Diagnosis} of a result, or none if it has none. Without {@code
   * details}, it leaves out the command of an operation that is done, and the nodes without
   * conditions that no finding names.
   */
  public static List<String> describeDiagnosis(JsonNode result, boolean details) {
    JsonNode found = result.path("diagnosis");
    if (!found.isObject()) {
      return List.of();
    }
    JsonNode operation = result.path("operations").path(found.path("operation").asInt(0) - 1);
    String during =
        ", operation %s (%s): %s"
            .formatted(
                operation.path("number").asString(""),
                name(operation),
                operation.path("outcome").asString(""));
    Table table =
        new Table().row("At " + formatMoment(found) + (operation.isObject() ? during : ""));
    JsonNode command = found.path("command");
    if (command.isObject() && (details || isOperationNotDone(operation))) {
      table.row(
          "  Last command ("
              + formatMoment(command)
              + ", "
              + command.path("ending").asString("")
              + "): "
              + command.path("line").asString(""));
      List<String> output = Streams.stream(command.path("output")).map(JsonNode::asString).toList();
      Diagnosis.excerpt(output, MAX_OUTPUT_LINES).forEach(line -> table.row("  | " + line));
    }
    Set<String> named = new HashSet<>();
    result.path("properties").findValues("nodes").forEach(nodes -> named.addAll(texts(nodes)));
    List<JsonNode> nodes =
        Streams.stream(found.path("nodes"))
            .filter(
                node -> details || named.contains(name(node)) || !node.path("conditions").isEmpty())
            .sorted(Comparator.comparing(node -> !details && !named.contains(name(node))))
            .toList();
    int most = details ? nodes.size() : MAX_NODES;
    for (JsonNode node : Iterables.limit(nodes, most)) {
      JsonNode conditions = node.path("conditions");
      table.row(
          "",
          name(node),
          node.path("state").asString("") + (conditions.isEmpty() ? "; no conditions" : ""));
      for (JsonNode one : conditions) {
        table.row(
            "",
            "",
            "%s %s: %s"
                .formatted(
                    one.path("severity").asString(""),
                    one.path("code").asString(""),
                    one.path("sentence").asString("")));
      }
    }
    if (nodes.size() > most) {
      table.row("  " + Quantities.formatCount(nodes.size() - most, "more node") + MORE);
    }
    return table.lines();
  }

  private static boolean isOperationNotDone(JsonNode operation) {
    return !operation.path("outcome").asString("").equals(OperationOutcome.DONE.label());
  }

  private static String formatMoment(JsonNode timed) {
    return Durations.formatExact(timed.path("millis").asLong(0));
  }

  private static void addOperationRow(JsonNode one, Table table) {
    String time = String.format(Locale.ROOT, "%.1f s, ", one.path("millis").asLong(0) / 1_000.0);
    table.row(
        "", one.path("number").asString(""), name(one), time + one.path("outcome").asString(""));
    one.path("reason")
        .asString("")
        .lines()
        .limit(1)
        .forEach(reason -> table.row("", "", "  " + reason));
  }

  private static void addRuleRow(JsonNode rule, JsonNode run, Table table) {
    long fired = rule.path("fired").asLong(0);
    String idle = run.path("verdict").asString("").equals("unknown") ? "UNKNOWN" : "-";
    table.row(
        "",
        fired > 0 ? "ok" : idle,
        name(rule),
        fired > 0 ? "fired " + formatTimes(fired) : "never fired");
  }

  private static void addPropertyRow(JsonNode property, Table table) {
    long checked = property.path("checked").asLong(0);
    String mark =
        switch (property.path("verdict").asString("")) {
          case "valid" -> "ok";
          case "invalid" -> "VIOLATED";
          default -> "UNKNOWN";
        };
    table.row("", mark, name(property), checked == 0 ? "" : formatTimes(checked));
    if (mark.equals("UNKNOWN")) {
      texts(property.path("findings").findValues("sentence"))
          .forEach(why -> table.row("", "", "  " + why));
    }
  }

  private static String name(JsonNode row) {
    return row.path("name").asString("");
  }

  private static Mode mode(JsonNode run) {
    return Labeled.of(Mode.class, run.path("mode").asString("")).orElse(Mode.REAL);
  }

  private static String formatTimes(long count) {
    return count == 1 ? "once" : String.format(Locale.ROOT, "%,d times", count);
  }

  /** Returns the sentence that says what to do after this run. */
  public static String nextStep(JsonNode run) {
    boolean simulated = mode(run) != Mode.REAL;
    return "Next: "
        + switch (run.path("verdict").asString("")) {
          case "valid" ->
              "open the report in a browser"
                  + (simulated ? ", or try other seeds with --runs 20." : ".");
          case "invalid" ->
              "open the report in a browser. It shows the messages around the failure."
                  + (mode(run) == Mode.ENGINE ? "" : " All logs are beside it, in merged.log.");
          default ->
              "open the report in a browser. "
                  + (run.path("operations").isEmpty()
                      ? "More heights, a higher chance or a longer end.at-most usually let a run test all that it should."
                      : "What the operators typed, and the answers, are beside it in merged.log.");
        };
  }
}
