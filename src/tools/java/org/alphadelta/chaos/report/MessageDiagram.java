package org.alphadelta.chaos.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quantities;

/**
 * Draws the rows of one height as a sequence diagram: a column for each node, and time downwards.
 */
final class MessageDiagram {
  private static final int MAX_ROWS = 90;
  private static final int ROW = 21;
  private static final int TEXT = 72;
  private static final int COLUMNS_FROM = 380;
  private static final int COLUMNS_UNTIL = 840;
  private static final int BLOCK_COLOURS = 4;
  private static final int LETTERS = 26;

  private final Roster roster;
  private final List<String> nodes;
  private final List<Hash> blocks = new ArrayList<>();
  private final Element svg;
  private double y = ROW * 2.2;

  MessageDiagram(Element parent, Roster roster) {
    this.roster = roster;
    this.nodes = roster.nodes().stream().map(Roster.Node::name).toList();
    this.svg = parent.addPicture("The messages of one height");
  }

  /** Draws the rows. If there are too many, it leaves out some in the middle. */
  void draw(List<HeightStory.Row> rows) {
    int omitted = Math.max(0, rows.size() - MAX_ROWS);
    double bottom = y + ROW * (rows.size() - omitted + (omitted > 0 ? 1 : 0));
    for (String node : nodes) {
      String style = roster.isHonest(node) ? "strong middle" : "attack strong middle";
      svg.addLabel(style, x(node), ROW * 0.8, node);
      svg.addLine("lifeline", x(node), ROW * 1.4, x(node), bottom - ROW / 2.0);
    }
    int cut = omitted > 0 ? MAX_ROWS / 3 : rows.size();
    rows.subList(0, cut).forEach(this::drawRow);
    if (omitted > 0) {
      svg.addLabel(
          "faint",
          TEXT,
          y,
          "… " + Quantities.formatCount(omitted, "row") + " left out; history.jsonl has them");
      y += ROW;
      rows.subList(cut + omitted, rows.size()).forEach(this::drawRow);
    }
    svg.with("viewBox", "0 0 " + TimeAxis.WIDTH + " " + Math.round(bottom));
  }

  /** Returns the hashes behind the letters in the diagram, such as "Block A is 9551e0ba." */
  String legend() {
    return blocks.stream()
        .limit(LETTERS)
        .map(block -> "Block " + letter(block) + " is " + block.brief() + ".")
        .collect(Collectors.joining(" "));
  }

  private double x(String node) {
    return COLUMNS_FROM
        + (COLUMNS_UNTIL - COLUMNS_FROM) * (nodes.indexOf(node) + 0.5) / nodes.size();
  }

  private void drawRow(HeightStory.Row row) {
    switch (row) {
      case HeightStory.Broadcast broadcast -> drawBroadcast(broadcast);
      case HeightStory.Decision decision -> {
        String colour = colour(Optional.of(decision.block()));
        String text = decision.node() + " stores block " + letter(decision.block());
        svg.addLabel(colour + " strong", TEXT, y, text);
        svg.addBox(colour, x(decision.node()) - 9, x(decision.node()) + 9, y - 9, 18);
        svg.addLabel("inverse middle", x(decision.node()), y, letter(decision.block()));
      }
      case HeightStory.Remark remark -> {
        svg.addLabel("faint", TEXT, y, Words.truncate(remark.node() + " " + remark.text(), 52))
            .addTooltip(remark.text());
        svg.addDot("hollow", x(remark.node()), y, 4);
      }
    }
    svg.addLabel(
        "faint end", TEXT - 12, y, String.format(Locale.ROOT, "%.3f s", row.millis() / 1_000.0));
    y += ROW;
  }

  private void drawBroadcast(HeightStory.Broadcast row) {
    MessageLog.Statement statement = row.statement();
    String colour = colour(statement.value());
    row.lie()
        .ifPresent(
            rule -> {
              svg.addBox("attack on lie", 0, TimeAxis.WIDTH, y - ROW / 2.0 + 1, ROW - 2);
              svg.addLabel("attack", COLUMNS_UNTIL, y, Words.truncate(rule, 30));
            });
    String signer =
        statement
            .signer()
            .map(roster::nameOf)
            .filter(name -> !name.equals(row.from()))
            .map(name -> " of " + name)
            .orElse("");
    String value = statement.value().map(block -> "block " + letter(block)).orElse("nil");
    svg.addLabel(
        colour,
        TEXT,
        y,
        "%s: %s%s for %s, round %s"
            .formatted(row.from(), statement.kind().label(), signer, value, statement.round()));
    row.arrows().stream()
        .filter(arrow -> nodes.contains(arrow.to()))
        .forEach(arrow -> drawArrow(x(row.from()), arrow, colour));
    svg.addDot(colour, x(row.from()), y, 4.5);
  }

  private void drawArrow(double from, HeightStory.Arrow arrow, String colour) {
    double to = x(arrow.to());
    int back = to > from ? -9 : 9;
    Element group = svg.add("g");
    group.addTooltip(arrow.to() + ": " + arrow.explanation());
    String stroke = arrow.fate() == HeightStory.Fate.DELIVERED ? " stroke" : " stroke dotted";
    group.addLine(colour + stroke, from, y, to, y);
    String start = "M" + Math.round(to) + " " + y;
    switch (arrow.fate()) {
      case DELIVERED -> group.add("path", colour).with("d", start + "l" + back + " -4.5v9z");
      case LOST ->
          group.add("path", "violation curve cross").with("d", start + "m-5 -5l10 10m0 -10l-10 10");
      case WITHHELD -> group.add("path", "attack curve cross").with("d", start + "m0 -6v12");
      case UNDER_WAY -> {}
    }
  }

  private int assignNumber(Hash block) {
    if (!blocks.contains(block)) {
      blocks.add(block);
    }
    return blocks.indexOf(block);
  }

  private String letter(Hash block) {
    int number = assignNumber(block);
    return number < LETTERS ? Character.toString('A' + number) : block.brief();
  }

  private String colour(Optional<Hash> value) {
    return value.map(block -> "c" + assignNumber(block) % BLOCK_COLOURS).orElse("faint");
  }
}
