package org.alphadelta.chaos.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Scenario;

/** Writes the report of a run, and its trace. */
public final class Report {
  public static final String PAGE = "report.html";
  private static final String TRACE = "trace.json";

  /**
   * What a report shows besides the history.
   *
   * @param catalog describes the scenario's rules
   * @param replay the command line that repeats the run
   */
  public record Subject(Scenario scenario, Catalog catalog, Result result, String replay) {}

  private Report() {}

  /** Reads a history file, and writes the page and the trace into an existing directory. */
  public static void write(Path directory, Subject subject, Path history) throws IOException {
    RunTimeline timeline = new RunTimeline();
    MessageLog messages = new MessageLog();
    HistoryFile.read(history, timeline.andThen(messages));
    MergedLog log = MergedLog.readAll(directory);
    log.write(directory);
    Files.writeString(
        directory.resolve(PAGE),
        new Page(subject, timeline, messages, new LogListing(log)).renderHtml());
    PerfettoTrace.write(directory.resolve(TRACE), timeline, messages);
  }
}
