package org.alphadelta.chaos.report;

import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;

/** The HTML page of a report. It reads from the verdict down to the details. */
final class Page {
  private static final int MAX_NOTES = 200;
  private static final String HEAD =
      """
      <!doctype html><html lang="en"><meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
      <link rel="icon" href="data:,">
      """;

  private final Report.Subject subject;
  private final Scenario scenario;
  private final Result result;
  private final RunTimeline timeline;
  private final MessageLog messages;
  private final LogListing log;
  private final Element main = new Element("main");

  Page(Report.Subject subject, RunTimeline timeline, MessageLog messages, LogListing log) {
    this.subject = subject;
    this.scenario = subject.scenario();
    this.result = subject.result();
    this.timeline = timeline;
    this.messages = messages;
    this.log = log;
  }

  String renderHtml() throws IOException {
    Optional<Result.Finding> violation =
        result.violatedProperties().stream()
            .flatMap(property -> property.findings().stream())
            .findFirst();
    HeightStory story = new HeightStory(scenario, timeline, messages);
    Optional<MessageLog.Place> failed =
        violation.flatMap(Page::findChainAndHeight).filter(place -> !story.rows(place).isEmpty());
    addHeader();
    addFindings();
    result.diagnosis().ifPresent(this::addDiagnosis);
    addRunStatistics();

    addOperationAndRuleTables();
    failed.ifPresent(place -> addDiagram(story, place, "where it went wrong"));
    addCharts(violation);
    if (!log.lines.isEmpty()) {
      main.add("h2").addText("All logs, merged");
      log.draw(main.add("div", "log"), result.diagnosis().map(Diagnosis::millis));
    }
    if (failed.isEmpty()) {
      story.findHeightWithMostRules().ifPresent(place -> addDiagram(story, place, "as an example"));
    }
    addCosts();
    addProperties();
    addEventsAndScenarioText();
    String style =
        Resources.toString(Resources.getResource(Page.class, "report.css"), StandardCharsets.UTF_8);
    return HEAD
        + new Element("title").addText(scenario.name() + ": " + result.verdict().label())
        + "<style>"
        + style
        + "</style>\n"
        + main
        + "</html>\n";
  }

  private void addHeader() {

    String where = timeline.mode.words();
    main.add("p", "faint").addText("adn chaos report, " + where + ", seed " + scenario.seed());
    main.add("h1").addText(scenario.name());
    main.add("p", "about").addText(scenario.about());
    Element verdict = main.add("p", "verdict " + result.verdict().label());
    verdict.add("strong").addText(result.verdict().label());
    Element reason = verdict.add("span");
    switch (result.verdict()) {
      case INVALID -> reason.add("span", "strong").addText("A promise was broken.");
      case UNKNOWN ->
          reason
              .add("span", "strong")
              .addText("No promise was seen to break, but this run proves less than it should.");
      case VALID, NOT_CHECKED -> {}
    }
    reason.addText(result.summary());
  }

  private void addDiagnosis(Diagnosis found) {
    String moment = Durations.formatExact(found.millis());
    Element heading = main.add("h2").addText("At " + moment);
    result.operations().stream()
        .filter(one -> one.number() == found.operation())
        .forEach(
            one ->
                heading.addText(
                    ", operation %s (%s): %s".formatted(one.number(), one.name(), one.outcome())));
    found
        .command()
        .ifPresent(
            command -> {
              main.add("p", "faint")
                  .addText(
                      "Last command ("
                          + Durations.formatExact(command.millis())
                          + ", "
                          + command.ending()
                          + ")");
              Element screen = main.add("pre", "screen");
              screen.add("span", "strong").addText("$ " + command.line());
              command.output().forEach(line -> screen.addText("\n" + line));
            });
    Element rows = main.add("div", "scroll").add("table");
    for (Diagnosis.Node node : found.nodes()) {
      Element row = rows.add("tr");
      row.add("th").addText(node.name());
      Element cell = row.add("td");
      cell.add("div", "faint")
          .addText(node.state() + (node.conditions().isEmpty() ? "; no conditions" : ""));
      for (Diagnosis.Condition condition : node.conditions()) {
        Element line = cell.add("div").with("title", condition.nextStep());
        line.add("strong", condition.severity())
            .addText(condition.severity() + " " + condition.code() + ": ");
        line.addText(condition.sentence());
      }
    }
    if (timeline.mode == Mode.SIM) {
      main.add("p", "replay")
          .addText("Inspect this moment: ")
          .add("code")
          .addText(subject.replay() + " --until " + moment);
    }
  }

  private void addRunStatistics() {
    boolean simulated = timeline.mode != Mode.REAL;
    Element facts = main.add("dl");
    List<String> byzantine = scenario.byzantine();
    addFact(
        facts, "Network", Quantities.formatCount(scenario.network().members().size(), "validator"));
    addFact(facts, "Byzantine", byzantine.isEmpty() ? "nobody" : String.join(", ", byzantine));
    addFact(facts, simulated ? "Virtual time" : "Time", Durations.formatTenths(timeline.endMillis));
    for (ChainName chain : timeline.chains()) {
      addFact(
          facts, Words.formatChain(chain), Quantities.formatCount(timeline.height(chain), "block"));
    }
    String traffic =
        Quantities.formatNumber(messages.sentCount())
            + ", "
            + Quantities.formatNumber(messages.lostCount())
            + " lost";
    addFact(facts, "Messages", scenario.deployment().relays() ? traffic : "not recorded");
    if (!timeline.transfers.isEmpty()) {
      long done =
          timeline.transfers.values().stream().filter(RunTimeline.Transfer::isFinal).count();
      String sent = Quantities.formatNumber(timeline.transfers.size());
      addFact(facts, "Transfers", sent + ", " + Quantities.formatNumber(done) + " final");
    }
    main.add("p", "replay").addText("Replay: ").add("code").addText(subject.replay());
  }

  private static void addFact(Element facts, String name, String value) {
    Element fact = facts.add("div");
    fact.add("dt").addText(name);
    fact.add("dd").addText(value);
  }

  private void addFindings() {
    List<Result.PropertyResult> open =
        result.properties().stream().filter(one -> one.verdict() == result.verdict()).toList();
    if (open.isEmpty() || result.verdict() == Verdict.VALID) {
      return;
    }
    main.add("h2")
        .addText(
            result.verdict() == Verdict.INVALID ? "What went wrong" : "Why the verdict is unknown");
    Element list = main.add("ul");
    for (Result.PropertyResult property : open) {
      for (Result.Finding finding : property.findings()) {
        Element item = list.add("li");
        item.add("strong", property.verdict().label()).addText(property.name() + ": ");
        item.addText(finding.sentence());
        if (!finding.evidence().isEmpty()) {
          Element evidence = item.add("details");
          if (finding.equals(property.findings().getFirst())) {
            evidence.with("open", "");
          }
          evidence.add("summary", "faint").addText("Evidence");
          evidence.add("pre").addText(String.join("\n", finding.evidence()));
        }
      }
    }
  }

  private void addCosts() {
    Result.Costs costs = result.costs();
    if (costs.equals(Result.Costs.NONE)) {
      return;
    }
    main.add("h2").addText("What it cost");
    costs.sentences().forEach(sentence -> main.add("p").addText(sentence));
    if (!costs.traffic().isEmpty()) {
      Element rows = addTable("Node", "Sent to peers", "Received from peers");
      for (Result.Traffic one : costs.traffic()) {
        Element row = rows.add("tr");
        row.add("th").addText(one.node());
        row.add("td", "count").addText(Quantities.formatBytes(one.sentBytes()));
        row.add("td", "count").addText(Quantities.formatBytes(one.receivedBytes()));
      }
    }
  }

  private void addOperationAndRuleTables() {
    main.add("h2").addText("What was done");
    if (scenario.hasOperations()) {
      addOperations();
    }
    if (scenario.rules().isEmpty()) {
      main.add("p").addText("The scenario has no attacks and no faults.");
      return;
    }
    Element rows = addTable("Rule", "What it does", "When", "Acted");
    for (Rule rule : scenario.rules()) {
      Element row = rows.add("tr");
      row.add("th", rule.actor().isPresent() ? "attack" : "fault").addText(rule.id());
      Element does =
          row.add("td")
              .addText(
                  subject.catalog().find(rule.does()).map(CatalogEntry::description).orElse(""));
      addArguments(does, rule.arguments());
      row.add("td", "when").addText(describeTiming(rule));
      long fired =
          result.rules().stream()
              .filter(count -> count.id().equals(rule.id()))
              .mapToLong(Result.RuleCount::fired)
              .sum();
      row.add("td", fired == 0 ? "count unknown" : "count").addText(Words.formatTimes(fired));
    }
  }

  private void addOperations() {
    Element rows = addTable("Operation", "What it does", "Outcome", "Took");
    for (Result.OperationResult one : result.operations()) {
      OperationCall operation = scenario.operations().get(one.number() - 1);
      Element row = rows.add("tr");
      row.add("th").addText(one.number() + ". " + one.name());
      Element what = row.add("td").addText(operation.type().description());
      addArguments(what, operation.arguments());
      if (!one.reason().isEmpty()) {
        what.add("p").add("strong").addText(one.reason());
      }
      row.add("td", one.outcome().equals("failed") ? "when invalid" : "when")
          .addText(one.outcome());
      row.add("td", "count").addText(Durations.formatTenths(one.millis()));
    }
  }

  private static void addArguments(Element cell, Arguments arguments) {
    arguments
        .values()
        .forEach(
            (name, value) ->
                cell.addText(" ")
                    .add("code")
                    .addText(name + " = " + ScenarioWriter.formatValue(value)));
  }

  private static String describeTiming(Rule rule) {
    List<String> parts = new ArrayList<>();
    Window window = rule.window();
    window.chain().ifPresent(chain -> parts.add("on " + Words.formatChain(chain)));
    Trigger at = rule.at().orElse(Trigger.ANY);
    at.height().ifPresent(height -> parts.add("at height " + height));
    at.round().ifPresent(round -> parts.add("in round " + round));
    at.signs().ifPresent(step -> parts.add("after a " + step));
    at.step().ifPresent(step -> parts.add("at the step " + step.label()));
    at.by().ifPresent(node -> parts.add("by " + node));
    rule.during().flatMap(numbers -> describeSpan("operation", numbers)).ifPresent(parts::add);
    describeSpan("height", window.heights()).ifPresent(parts::add);
    describeSpan("round", window.rounds()).ifPresent(parts::add);
    rule.duration().ifPresent(time -> parts.add("for " + Durations.formatHocon(time)));
    if (rule.chance() < 1) {
      parts.add("with chance " + rule.chance());
    }
    return parts.isEmpty() ? "from the start" : String.join(", ", parts);
  }

  private static Optional<String> describeSpan(String noun, Span span) {
    if (span.last() == Long.MAX_VALUE) {
      return span.first() == 0
          ? Optional.empty()
          : Optional.of("from " + noun + " " + span.first());
    }
    return Optional.of(
        span.first() == span.last()
            ? noun + " " + span.first()
            : noun + "s " + span.first() + " to " + span.last());
  }

  private void addCharts(Optional<Result.Finding> violation) {
    main.add("h2").addText("What happened");
    new TimelineChart(main.add("figure"), scenario, timeline, messages)
        .draw(
            violation.stream().mapToLong(finding -> timeline.millisOf(finding.entry())).findFirst(),
            log);
    if (!timeline.steps.isEmpty()) {
      main.add("h2").addText("The steps of each upgrade");
      UpgradeChart.draw(main.add("figure"), timeline);
    }
  }

  private static Optional<MessageLog.Place> findChainAndHeight(Result.Finding finding) {
    return finding.height().stream()
        .mapToObj(height -> new MessageLog.Place(finding.chain().orElse(ChainName.ALPHA), height))
        .findFirst();
  }

  private void addDiagram(HeightStory story, MessageLog.Place place, String why) {
    main.add("h2")
        .addText(
            "The messages at %s height %s, %s"
                .formatted(Words.formatChain(place.chain()), place.height(), why));
    Element figure = main.add("figure");
    MessageDiagram diagram = new MessageDiagram(figure, timeline.roster);
    diagram.draw(story.rows(place));
    figure
        .add("figcaption")
        .addText(
            "Each row is a proposal, vote or polka. A dot marks its sender, an arrow a delivery, a red cross a loss, and a bar a message that was withheld. A dotted line without an end was still under way when the run ended. Shaded rows are the work of a Byzantine behaviour.  "
                + diagram.legend());
  }

  private void addProperties() {
    main.add("h2").addText("What was checked");
    Element rows = addTable("Property", "What must hold", "Verdict", "Checked");
    for (Result.PropertyResult property : result.properties()) {
      Element row = rows.add("tr");
      row.add("th").addText(property.name());
      row.add("td").addText(property.description());
      Element verdict =
          row.add("td", property.verdict().label())
              .addText(property.verdict().label().replace('-', ' '));
      if (property.verdict() == Verdict.NOT_CHECKED) {
        property.findings().forEach(why -> verdict.add("div").addText(why.sentence()));
      }
      row.add("td", "count").addText(Words.formatTimes(property.checked()));
    }
  }

  private void addEventsAndScenarioText() {
    main.add("h2").addText("Details");
    if (!timeline.notes.isEmpty()) {
      Element events = main.add("details");
      events
          .add("summary")
          .addText("Stops, starts, evidence and disconnects (" + timeline.notes.size() + ")");
      Element list = events.add("ul");
      for (RunTimeline.Note note : Iterables.limit(timeline.notes, MAX_NOTES)) {
        list.add("li")
            .addText(
                Durations.formatTenths(note.millis()) + ": " + note.node() + " " + note.text());
      }
    }
    Element file = main.add("details");
    file.add("summary").addText("The scenario");
    file.add("pre").addText(ScenarioWriter.write(scenario));
    main.add("p", "faint")
        .addText(
            "Beside this page, history.jsonl has every event, and trace.json opens in Perfetto."
                + (timeline.mode != Mode.ENGINE
                    ? " The folders logs and homes have the nodes' own files."
                    : ""));
  }

  private Element addTable(String... headings) {
    Element table = main.add("div", "scroll").add("table");
    Element head = table.add("thead").add("tr");
    Arrays.stream(headings).forEach(heading -> head.add("th").addText(heading));
    return table.add("tbody");
  }
}
