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
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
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

  String html() throws IOException {
    Optional<Result.Finding> violation =
        result.violated().stream().flatMap(property -> property.findings().stream()).findFirst();
    HeightStory story = new HeightStory(scenario, timeline, messages);
    Optional<MessageLog.Place> failed =
        violation.flatMap(Page::place).filter(place -> !story.rows(place).isEmpty());
    header();
    findings();
    result.diagnosis().ifPresent(this::diagnosis);
    facts();
    listTakeovers();
    rules();
    failed.ifPresent(place -> diagram(story, place, "where it went wrong"));
    charts(violation);
    if (!log.lines.isEmpty()) {
      main.add("h2").text("All logs, merged");
      log.draw(main.add("div", "log"), result.diagnosis().map(Diagnosis::millis));
    }
    if (failed.isEmpty()) {
      story.mostEventful().ifPresent(place -> diagram(story, place, "as an example"));
    }
    listCosts();
    properties();
    details();
    String style =
        Resources.toString(Resources.getResource(Page.class, "report.css"), StandardCharsets.UTF_8);
    return HEAD
        + new Element("title").text(scenario.name() + ": " + result.verdict().label())
        + "<style>"
        + style
        + "</style>\n"
        + main
        + "</html>\n";
  }

  private void header() {

    String where = timeline.mode.words();
    main.add("p", "faint").text("adn chaos report, " + where + ", seed " + scenario.seed());
    main.add("h1").text(scenario.name());
    main.add("p", "about").text(scenario.about());
    Element verdict = main.add("p", "verdict " + result.verdict().label());
    verdict.add("strong").text(result.verdict().label());
    Element reason = verdict.add("span");
    switch (result.verdict()) {
      case INVALID -> reason.add("span", "strong").text("A promise was broken.");
      case UNKNOWN ->
          reason
              .add("span", "strong")
              .text("No promise was seen to break, but this run proves less than it should.");
      case VALID, NOT_CHECKED -> {}
    }
    reason.text(result.summary());
  }

  private void diagnosis(Diagnosis found) {
    String moment = Durations.formatExact(found.millis());
    Element heading = main.add("h2").text("At " + moment);
    result.operations().stream()
        .filter(one -> one.number() == found.operation())
        .forEach(
            one ->
                heading.text(
                    ", operation %s (%s): %s".formatted(one.number(), one.name(), one.outcome())));
    found
        .command()
        .ifPresent(
            command -> {
              main.add("p", "faint")
                  .text(
                      "Last command ("
                          + Durations.formatExact(command.millis())
                          + ", "
                          + command.ending()
                          + ")");
              Element screen = main.add("pre", "screen");
              screen.add("span", "strong").text("$ " + command.line());
              command.output().forEach(line -> screen.text("\n" + line));
            });
    Element rows = main.add("div", "scroll").add("table");
    for (Diagnosis.Node node : found.nodes()) {
      Element row = rows.add("tr");
      row.add("th").text(node.name());
      Element cell = row.add("td");
      cell.add("div", "faint")
          .text(node.state() + (node.conditions().isEmpty() ? "; no conditions" : ""));
      for (Diagnosis.Condition condition : node.conditions()) {
        Element line = cell.add("div").with("title", condition.nextStep());
        line.add("strong", condition.severity())
            .text(condition.severity() + " " + condition.code() + ": ");
        line.text(condition.sentence());
      }
    }
    if (timeline.mode == Mode.SIM) {
      main.add("p", "replay")
          .text("Inspect this moment: ")
          .add("code")
          .text(subject.replay() + " --until " + moment);
    }
  }

  private void facts() {
    boolean simulated = timeline.mode != Mode.REAL;
    Element facts = main.add("dl");
    List<String> byzantine = scenario.byzantine();
    fact(facts, "Network", Quantities.counted(scenario.network().members().size(), "validator"));
    fact(facts, "Byzantine", byzantine.isEmpty() ? "nobody" : String.join(", ", byzantine));
    fact(facts, simulated ? "Virtual time" : "Time", Durations.formatTenths(timeline.endMillis));
    for (ChainName chain : timeline.chains()) {
      fact(facts, Words.chain(chain), Quantities.counted(timeline.height(chain), "block"));
    }
    String traffic =
        Quantities.number(messages.sent()) + ", " + Quantities.number(messages.lost()) + " lost";
    fact(facts, "Messages", scenario.deployment().relays() ? traffic : "not recorded");
    if (!timeline.transfers.isEmpty()) {
      long done =
          timeline.transfers.values().stream().filter(RunTimeline.Transfer::isFinal).count();
      String sent = Quantities.number(timeline.transfers.size());
      fact(facts, "Transfers", sent + ", " + Quantities.number(done) + " final");
    }
    main.add("p", "replay").text("Replay: ").add("code").text(subject.replay());
  }

  private static void fact(Element facts, String name, String value) {
    Element fact = facts.add("div");
    fact.add("dt").text(name);
    fact.add("dd").text(value);
  }

  private void findings() {
    List<Result.PropertyResult> open =
        result.properties().stream().filter(one -> one.verdict() == result.verdict()).toList();
    if (open.isEmpty() || result.verdict() == Verdict.VALID) {
      return;
    }
    main.add("h2")
        .text(
            result.verdict() == Verdict.INVALID ? "What went wrong" : "Why the verdict is unknown");
    Element list = main.add("ul");
    for (Result.PropertyResult property : open) {
      for (Result.Finding finding : property.findings()) {
        Element item = list.add("li");
        item.add("strong", property.verdict().label()).text(property.name() + ": ");
        item.text(finding.sentence());
        if (!finding.evidence().isEmpty()) {
          Element evidence = item.add("details");
          if (finding.equals(property.findings().getFirst())) {
            evidence.with("open", "");
          }
          evidence.add("summary", "faint").text("Evidence");
          evidence.add("pre").text(String.join("\n", finding.evidence()));
        }
      }
    }
  }

  private void listTakeovers() {
    if (!result.takeovers().isEmpty()) {
      main.add("h2").text("Who took over");
      Element list = main.add("ul");
      result.takeovers().forEach(one -> list.add("li").text(one.sentence()));
    }
  }

  private void listCosts() {
    Result.Costs costs = result.costs();
    if (costs.equals(Result.Costs.NONE)) {
      return;
    }
    main.add("h2").text("What it cost");
    costs.sentences().forEach(sentence -> main.add("p").text(sentence));
    if (!costs.traffic().isEmpty()) {
      Element rows = table("Node", "Sent to peers", "Received from peers");
      for (Result.Traffic one : costs.traffic()) {
        Element row = rows.add("tr");
        row.add("th").text(one.node());
        row.add("td", "count").text(Quantities.bytes(one.sentBytes()));
        row.add("td", "count").text(Quantities.bytes(one.receivedBytes()));
      }
    }
  }

  private void rules() {
    main.add("h2").text("What was done");
    if (scenario.isLife()) {
      operations();
    }
    if (scenario.rules().isEmpty()) {
      main.add("p").text("The scenario has no attacks and no faults.");
      return;
    }
    Element rows = table("Rule", "What it does", "When", "Acted");
    for (Rule rule : scenario.rules()) {
      Element row = rows.add("tr");
      row.add("th", rule.actor().isPresent() ? "attack" : "fault").text(rule.id());
      Element does =
          row.add("td")
              .text(subject.catalog().find(rule.does()).map(CatalogEntry::description).orElse(""));
      describe(does, rule.arguments());
      row.add("td", "when").text(when(rule));
      long fired =
          result.rules().stream()
              .filter(count -> count.id().equals(rule.id()))
              .mapToLong(Result.RuleCount::fired)
              .sum();
      row.add("td", fired == 0 ? "count unknown" : "count").text(Words.times(fired));
    }
  }

  private void operations() {
    Element rows = table("Operation", "What it does", "Outcome", "Took");
    for (Result.OperationResult one : result.operations()) {
      Operation operation = scenario.life().get(one.number() - 1);
      Element row = rows.add("tr");
      row.add("th").text(one.number() + ". " + one.name());
      Element what = row.add("td").text(operation.type().description());
      describe(what, operation.arguments());
      if (!one.reason().isEmpty()) {
        what.add("p").add("strong").text(one.reason());
      }
      row.add("td", one.outcome().equals("failed") ? "when invalid" : "when").text(one.outcome());
      row.add("td", "count").text(Durations.formatTenths(one.millis()));
    }
  }

  private static void describe(Element cell, Arguments arguments) {
    arguments
        .values()
        .forEach(
            (name, value) ->
                cell.text(" ").add("code").text(name + " = " + ScenarioWriter.text(value)));
  }

  private static String when(Rule rule) {
    List<String> parts = new ArrayList<>();
    Window window = rule.window();
    window.chain().ifPresent(chain -> parts.add("on " + Words.chain(chain)));
    Trigger at = rule.at().orElse(Trigger.ANY);
    at.height().ifPresent(height -> parts.add("at height " + height));
    at.round().ifPresent(round -> parts.add("in round " + round));
    at.signs().ifPresent(step -> parts.add("after a " + step));
    at.step().ifPresent(step -> parts.add("at the step " + step.label()));
    at.by().ifPresent(node -> parts.add("by " + node));
    rule.during().flatMap(numbers -> span("operation", numbers)).ifPresent(parts::add);
    span("height", window.heights()).ifPresent(parts::add);
    span("round", window.rounds()).ifPresent(parts::add);
    rule.duration().ifPresent(time -> parts.add("for " + Durations.formatHocon(time)));
    if (rule.chance() < 1) {
      parts.add("with chance " + rule.chance());
    }
    return parts.isEmpty() ? "from the start" : String.join(", ", parts);
  }

  private static Optional<String> span(String noun, Span span) {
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

  private void charts(Optional<Result.Finding> violation) {
    main.add("h2").text("What happened");
    new TimelineChart(main.add("figure"), scenario, timeline, messages)
        .draw(
            violation.stream().mapToLong(finding -> timeline.millisOf(finding.entry())).findFirst(),
            log);
    if (!timeline.steps.isEmpty()) {
      main.add("h2").text("The steps of each upgrade");
      UpgradeChart.draw(main.add("figure"), timeline);
    }
  }

  private static Optional<MessageLog.Place> place(Result.Finding finding) {
    return finding.height().stream()
        .mapToObj(height -> new MessageLog.Place(finding.chain().orElse(ChainName.ALPHA), height))
        .findFirst();
  }

  private void diagram(HeightStory story, MessageLog.Place place, String why) {
    main.add("h2")
        .text(
            "The messages at %s height %s, %s"
                .formatted(Words.chain(place.chain()), place.height(), why));
    Element figure = main.add("figure");
    MessageDiagram diagram = new MessageDiagram(figure, timeline.roster);
    diagram.draw(story.rows(place));
    figure
        .add("figcaption")
        .text(
            "Each row is a proposal, vote or polka. A dot marks its sender, an arrow a delivery, a red cross a loss, and a bar a message that was withheld. A dotted line without an end was still under way when the run ended. Shaded rows are the work of a Byzantine behaviour.  "
                + diagram.key());
  }

  private void properties() {
    main.add("h2").text("What was checked");
    Element rows = table("Property", "What must hold", "Verdict", "Checked");
    for (Result.PropertyResult property : result.properties()) {
      Element row = rows.add("tr");
      row.add("th").text(property.name());
      row.add("td").text(property.description());
      Element verdict =
          row.add("td", property.verdict().label())
              .text(property.verdict().label().replace('-', ' '));
      if (property.verdict() == Verdict.NOT_CHECKED) {
        property.findings().forEach(why -> verdict.add("div").text(why.sentence()));
      }
      row.add("td", "count").text(Words.times(property.checked()));
    }
  }

  private void details() {
    main.add("h2").text("Details");
    if (!timeline.notes.isEmpty()) {
      Element events = main.add("details");
      events
          .add("summary")
          .text("Stops, starts, evidence and disconnects (" + timeline.notes.size() + ")");
      Element list = events.add("ul");
      for (RunTimeline.Note note : Iterables.limit(timeline.notes, MAX_NOTES)) {
        list.add("li")
            .text(Durations.formatTenths(note.millis()) + ": " + note.node() + " " + note.text());
      }
    }
    Element file = main.add("details");
    file.add("summary").text("The scenario");
    file.add("pre").text(ScenarioWriter.write(scenario));
    main.add("p", "faint")
        .text(
            "Beside this page, history.jsonl has every event, and trace.json opens in Perfetto."
                + (timeline.mode != Mode.ENGINE
                    ? " The folders logs and homes have the nodes' own files."
                    : "")
                + (scenario.network().clustered().isEmpty()
                    ? ""
                    : " The folder journals has each cluster's shared journal, for 'adn journal show --file'."));
  }

  private Element table(String... headings) {
    Element table = main.add("div", "scroll").add("table");
    Element head = table.add("thead").add("tr");
    Arrays.stream(headings).forEach(heading -> head.add("th").text(heading));
    return table.add("tbody");
  }
}
