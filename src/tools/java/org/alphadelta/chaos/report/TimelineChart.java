package org.alphadelta.chaos.report;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;

/** The main picture: rules, heights, rounds and transfer latency over one time axis. */
final class TimelineChart {
  private static final int LANE = 18;
  private static final int HEADING = 30;
  private static final int PLOT = 120;
  private static final int COLOURS = 8;
  private static final int MAX_TRANSFERS = 3_000;
  private static final int LABEL_LENGTH = 28;
  private static final int LOG_STROKE = 4;

  private final Scenario scenario;
  private final RunTimeline timeline;
  private final MessageLog messages;
  private final TimeAxis axis;
  private final Element svg;
  private final Element behind;
  private double y;

  TimelineChart(Element parent, Scenario scenario, RunTimeline timeline, MessageLog messages) {
    this.scenario = scenario;
    this.timeline = timeline;
    this.messages = messages;
    this.axis = new TimeAxis(0, timeline.endMillis);
    this.svg = parent.addPicture("The run over time");
    this.behind = svg.add("g");
  }

  /** Draws the chart, and marks the time of the first violation if there is one. */
  void draw(OptionalLong violationMillis, LogListing log) {
    if (scenario.hasOperations()) {
      drawHeading("Operations", "a bar from the first command until the nodes work again");
      IntStream.range(0, timeline.operations.size()).forEach(this::drawOperation);
    }
    if (!scenario.rules().isEmpty()) {
      drawHeading(
          "Attacks and faults", "a bar while the rule is on, and a stroke each time it acts");
      scenario.rules().forEach(this::drawRule);
    }
    timeline.chains().forEach(this::drawHeights);
    drawHeading(
        "Rounds",
        (scenario.deployment().relays()
                ? "a number for each round after the first in which an honest node signed"
                : "not recorded without relays")
            + "; grey while a node is down");
    timeline.nodes().forEach(this::drawRounds);
    if (!timeline.transfers.isEmpty()) {
      drawLatency();
    }
    if (!log.lines.isEmpty()) {
      drawHeading(
          "Logs", "orange is a warning, and red an error; click a stroke to read on from its line");
      log.lines.stream()
          .map(MergedLog.Line::source)
          .distinct()
          .sorted()
          .forEach(source -> drawLogLane(source, log.lines));
    }
    y += 6;
    axis.draw(behind, HEADING, y);
    timeline.calmMillis.ifPresent(millis -> drawMarker("calm", millis, "calm begins", 0));
    violationMillis.ifPresent(millis -> drawMarker("violation", millis, "violation", 1));
    svg.with("viewBox", "0 0 " + TimeAxis.WIDTH + " " + Math.round(y + TimeAxis.HEIGHT + 2 * LANE));
  }

  private void drawMarker(String style, long millis, String text, int row) {
    double x = axis.x(millis);
    double bottom = y + TimeAxis.HEIGHT + row * LANE + 6;
    boolean late = x > TimeAxis.WIDTH / 2.0;
    svg.addLine(style + " mark", x, HEADING, x, bottom + 6);
    svg.addLabel(style + (late ? " strong end" : " strong"), x + (late ? -6 : 6), bottom, text);
  }

  private void drawHeading(String title, String explanation) {
    y += HEADING;
    svg.addLabel("strong", 0, y - 11, title);
    svg.addLabel("faint", TimeAxis.LEFT, y - 11, explanation);
  }

  private void drawLaneLabel(String style, String name) {
    svg.addLabel(
        style + " end", TimeAxis.LEFT - 10, y + LANE / 2.0, Words.truncate(name, LABEL_LENGTH));
  }

  private void drawOperation(int index) {
    RunTimeline.Period on = timeline.operations.get(index);
    drawLaneLabel("c0", (index + 1) + ". " + scenario.operations().get(index).describe());
    svg.addBox("c0", axis.x(on.fromMillis()), axis.x(on.untilMillis()), y + 2, LANE - 4);
    y += LANE;
  }

  private void drawRule(Rule rule) {
    String style = rule.actor().isPresent() ? "attack" : "fault";
    String host = rule.actor().isEmpty() ? rule.node().map(node -> node + "/").orElse("") : "";
    drawLaneLabel(style, host + rule.id());
    for (RunTimeline.Period on : timeline.rules) {
      if (on.of().equals(rule.id())) {
        svg.addBox(
                style + " on", axis.x(on.fromMillis()), axis.x(on.untilMillis()), y + 2, LANE - 4)
            .addTooltip(rule.id() + " from " + Durations.formatTenths(on.fromMillis()));
      }
    }
    Set<Long> firings = timeline.firings.getOrDefault(rule.id(), Set.of());
    if (firings.isEmpty()) {
      svg.addLabel("faint", TimeAxis.LEFT + 4, y + LANE / 2.0, "never acted");
    } else {
      firings.stream()
          .map(millis -> Math.round(axis.x(millis)))
          .distinct()
          .forEach(x -> svg.addLine(style + " stroke", x, y + 4, x, y + LANE - 4));
    }
    y += LANE;
  }

  /** Shades the times at which a fault was on, so that its effect on a plot can be seen. */
  private void drawFaultBands(double height) {
    Set<String> faults = scenario.faults().stream().map(Rule::id).collect(Collectors.toSet());
    Element shade = behind.add("g", "bands");
    timeline.rules.stream()
        .filter(on -> faults.contains(on.of()))
        .forEach(
            on ->
                shade.addBox(
                    "fault", axis.x(on.fromMillis()), axis.x(on.untilMillis()), y, height));
  }

  /**
   * Draws the scale of a plot from 0 to at least {@code most}, and returns the position of a value.
   */
  private LongFunction<Double> drawScale(long most, String unit) {
    long step = TimeAxis.chooseTickStep(most, 4);
    long top = Math.max(1, Math.ceilDiv(most, step)) * step;
    double bottom = y + PLOT;
    LongFunction<Double> position = value -> bottom - (double) PLOT * value / top;
    drawFaultBands(PLOT);
    for (long value = 0; value <= top; value += step) {
      behind.addLine(
          "grid", TimeAxis.LEFT, position.apply(value), TimeAxis.RIGHT, position.apply(value));
      svg.addLabel(
          "faint end",
          TimeAxis.LEFT - 10,
          position.apply(value),
          Quantities.formatNumber(value) + unit);
    }
    return position;
  }

  private void drawHeights(ChainName chain) {
    drawHeading(
        Words.formatChain(chain) + " height",
        "one line for each node; lines that part show a node falling behind");
    LongFunction<Double> position = drawScale(timeline.height(chain), "");
    List<String> nodes =
        timeline.nodes().stream().filter(node -> !timeline.blocks(node, chain).isEmpty()).toList();
    // Honest nodes are drawn last, so that their lines lie on top.
    for (String node :
        nodes.stream().sorted(Comparator.comparing(timeline.roster::isHonest)).toList()) {
      List<RunTimeline.Stored> blocks = timeline.blocks(node, chain);
      StringBuilder path = new StringBuilder("M" + Math.round(axis.x(blocks.getFirst().millis())));
      path.append(' ').append(Math.round(position.apply(0)));
      for (RunTimeline.Stored block : blocks) {
        path.append('H').append(Math.round(axis.x(block.millis())));
        path.append('V').append(Math.round(position.apply(block.height())));
      }
      svg.add("path", colour(node) + " curve")
          .with("d", path.append('H').append(TimeAxis.RIGHT))
          .addTooltip(node + " reached height " + blocks.getLast().height());
      int row = nodes.indexOf(node);
      if (row < COLOURS) {
        svg.addLabel(
            colour(node) + " strong",
            8,
            y + 8 + row * 15,
            "— " + Words.truncate(node, LABEL_LENGTH / 2));
      }
    }
    y += PLOT;
  }

  private String colour(String node) {
    return "c" + timeline.nodes().indexOf(node) % COLOURS;
  }

  private void drawRounds(String node) {
    boolean honest = timeline.roster.isHonest(node);
    drawLaneLabel(colour(node) + " strong", honest ? node : node + " (Byzantine)");
    drawFaultBands(LANE);
    behind.addLine("grid", TimeAxis.LEFT, y + LANE / 2.0, TimeAxis.RIGHT, y + LANE / 2.0);
    for (RunTimeline.Period down : timeline.outages) {
      if (down.of().equals(node)) {
        svg.addBox("down", axis.x(down.fromMillis()), axis.x(down.untilMillis()), y + 2, LANE - 4)
            .addTooltip(
                node + " " + down.label() + " at " + Durations.formatTenths(down.fromMillis()));
      }
    }
    Set<List<Object>> drawn = new HashSet<>();
    messages
        .flights()
        .filter(
            flight ->
                honest
                    && flight.copy.from().equals(node)
                    && isSelfSignedAfterRoundZero(flight.copy))
        .filter(flight -> drawn.add(List.of(flight.copy.place(), flight.copy.statement().round())))
        .forEach(this::drawRound);
    y += LANE;
  }

  private boolean isSelfSignedAfterRoundZero(MessageLog.Copy copy) {
    return copy.statement().round() > 0
        && copy.statement()
            .signer()
            .flatMap(timeline.roster::find)
            .map(Roster.Node::key)
            .equals(timeline.roster.find(copy.from()).map(Roster.Node::key));
  }

  private void drawRound(MessageLog.Flight first) {
    MessageLog.Statement signed = first.copy.statement();
    double x = axis.x(first.sentMillis);
    Element mark = svg.add("g");
    mark.addTooltip(
        "%s height %s, round %s"
            .formatted(
                Words.formatChain(signed.place().chain()),
                signed.place().height(),
                signed.round()));
    mark.addDot(colour(first.copy.from()), x, y + LANE / 2.0, 7);
    mark.addLabel("inverse middle", x, y + LANE / 2.0 - 0.5, signed.round());
  }

  /** Each stroke stands for the first warning at its place, or else for the first line. */
  private void drawLogLane(String source, List<MergedLog.Line> lines) {
    drawLaneLabel("faint", source);
    Map<Long, Integer> shown = new TreeMap<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).source().equals(source)) {
        shown.merge(
            Math.round(axis.x(lines.get(i).millis()) / LOG_STROKE) * LOG_STROKE,
            i,
            (one, later) ->
                lines.get(later).isWarning() && !lines.get(one).isWarning() ? later : one);
      }
    }
    shown.forEach(
        (x, index) -> {
          MergedLog.Line line = lines.get(index);
          svg.add("a")
              .with("href", "#" + LogListing.elementId(index))
              .addBox(
                  line.isWarning() ? LogListing.style(line) : "down",
                  x - 1.0,
                  x + LOG_STROKE - 2.0,
                  y + 3,
                  LANE - 6)
              .addTooltip(line.toString());
        });
    y += LANE;
  }

  private void drawLatency() {
    drawHeading(
        "Transfer latency",
        "from sending to final; on the base line, red is a refused transfer and grey one without an answer");
    List<RunTimeline.Transfer> all = List.copyOf(timeline.transfers.values());
    LongFunction<Double> position =
        drawScale(all.stream().mapToLong(TimelineChart::latencyMillis).max().orElse(0), " ms");
    for (int i = 0; i < all.size(); i += Math.ceilDiv(all.size(), MAX_TRANSFERS)) {
      RunTimeline.Transfer transfer = all.get(i);
      svg.addDot(
          colour(transfer) + " transfer",
          axis.x(transfer.sentMillis()),
          position.apply(latencyMillis(transfer)),
          2);
    }
    y += PLOT;
  }

  private static String colour(RunTimeline.Transfer transfer) {
    if (transfer.isFinal()) {
      return "c0";
    }
    return transfer.answeredMillis().isPresent() ? "violation" : "down";
  }

  private static long latencyMillis(RunTimeline.Transfer transfer) {
    return transfer.isFinal() ? transfer.answeredMillis().orElseThrow() - transfer.sentMillis() : 0;
  }
}
