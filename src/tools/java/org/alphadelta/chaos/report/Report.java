package org.alphadelta.chaos.report;

import com.google.common.html.HtmlEscapers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;

/** Writes the report of a run: one HTML file that makes no outside requests. */
public final class Report {
  public static final String PAGE = "report.html";

  private Report() {}

  /**
   * Writes the report into a run directory.
   *
   * @param history the run's complete history file
   * @param replay the command line that replays the run
   */
  public static void write(
      Path directory, Scenario scenario, Result result, Path history, String replay)
      throws IOException {
    StringBuilder page = new StringBuilder("<!doctype html>\n<meta charset=\"utf-8\">\n");
    page.append(element("title", scenario.name()))
        .append(element("h1", scenario.name() + ": " + result.verdict().label()))
        .append(element("p", result.summary()))
        .append(element("pre", replay))
        .append(element("pre", ScenarioWriter.write(scenario)));
    for (Result.RuleCount rule : result.rules()) {
      page.append(element("p", rule.id() + " fired " + rule.fired() + " times."));
    }
    for (Result.PropertyResult property : result.properties()) {
      page.append(element("p", property.name() + ": " + property.verdict().label()));
      property.findings().forEach(finding -> page.append(element("p", finding.sentence())));
    }
    page.append(element("p", "The history is in " + history.getFileName() + "."));
    Files.writeString(directory.resolve(PAGE), page);
  }

  private static String element(String tag, String text) {
    return "<" + tag + ">" + HtmlEscapers.htmlEscaper().escape(text) + "</" + tag + ">\n";
  }
}
