package org.alphadelta.chaos.report;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;

/** The part of the merged log that fits on a page, with a section for each operation. */
final class LogListing {
  private static final int MAX_LINES = 10_000;

  /** The newest lines, because a run ends soon after its failure. */
  final List<MergedLog.Line> lines;

  private final int omitted;

  LogListing(MergedLog log) {
    omitted = Math.max(0, log.lines().size() - MAX_LINES);
    lines = log.lines().subList(omitted, log.lines().size());
  }

  /** Returns the id of the element that shows this element of {@link #lines}. */
  static String elementId(int index) {
    return "log-" + index;
  }

  /** Lists the lines. The section in which the run has failed is open. */
  void draw(Element parent, Optional<Long> failureMillis) {
    if (omitted > 0) {
      parent
          .add("p", "faint")
          .addText(
              "The first "
                  + Quantities.formatCount(omitted, "line")
                  + " are only in "
                  + MergedLog.FILE
                  + ".");
    }
    Element filter = parent.add("label");
    filter.add("input").with("type", "checkbox");
    filter.addText(" Only warnings and errors");
    int first = 0;
    for (int next = 1; next <= lines.size(); next++) {
      if (next == lines.size() || findPhaseTitle(lines.get(next)).isPresent()) {
        long from = lines.get(first).millis();
        long until = next == lines.size() ? Long.MAX_VALUE : lines.get(next).millis();
        Element section = parent.add("details");
        if (failureMillis.filter(at -> from < at && at <= until).isPresent()) {
          section.with("open", "");
        }
        fillSection(section, first, next);
        first = next;
      }
    }
  }

  private static Optional<String> findPhaseTitle(MergedLog.Line line) {
    return Optional.of(line.text())
        .filter(text -> text.startsWith(MergedLog.PHASE))
        .map(text -> text.substring(MergedLog.PHASE.length()));
  }

  private void fillSection(Element section, int first, int end) {
    MergedLog.Line head = lines.get(first);
    long warnings = lines.subList(first, end).stream().filter(MergedLog.Line::isWarning).count();
    section
        .add("summary")
        .addText(findPhaseTitle(head).orElse(omitted > 0 ? "Earlier" : "The start"))
        .add("span", "faint")
        .addText(
            " from %s, %s, %s"
                .formatted(
                    Durations.formatExact(head.millis()),
                    Quantities.formatCount(end - first, "line"),
                    Quantities.formatCount(warnings, "warning")));
    Element text = section.add("pre");
    for (int i = first; i < end; i++) {
      text.add("span", style(lines.get(i))).with("id", elementId(i)).addText(lines.get(i));
    }
  }

  static String style(MergedLog.Line line) {
    return switch (line.level()) {
      case "ERROR" -> "invalid";
      case "WARN" -> "fault";
      default -> line.source().equals(MergedLog.RUNNER) ? "info c0" : "info";
    };
  }
}
