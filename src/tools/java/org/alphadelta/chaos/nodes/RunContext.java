package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Terminal;

/**
 * The things that all parts of a real run share.
 *
 * @param progress receives lines for the user
 * @param jars the user's jars
 */
public record RunContext(
    Scenario scenario,
    Homes homes,
    EventLoop loop,
    RunHistory history,
    Consumer<String> progress,
    Processes processes,
    Logbook logbook,
    Computers computers,
    Installations installations,
    List<Path> jars,
    RunFacts facts) {

  public Terminal terminal() {
    return homes.terminal();
  }

  /** Returns a terminal with a host's release, for commands that name none of its files. */
  public Terminal terminal(String host) {
    return terminal().withLaunchers(words -> installations.launcher(host));
  }

  /** Returns the log file of a process. */
  public Path logFile(String name) {
    return homes.directory().resolveSibling("logs").resolve(name + ".log");
  }

  /** Returns the log of a process so far. A scenario's own settings may change its format. */
  public String readLog(String name) {
    try {
      return Files.readString(logFile(name), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Adds an event to the history. Only the loop's thread may call this. Paths become relative to
   * the run's directory, so that a replay elsewhere has the same history.
   */
  public void record(Event event) {
    if (event instanceof Event.NodeStopped(String node, Event.StopCause cause, String detail)) {
      history.record(new Event.NodeStopped(node, cause, relativizePaths(detail)));
    } else if (event
        instanceof Event.Inspected(String node, String check, boolean ok, String detail)) {
      history.record(new Event.Inspected(node, check, ok, relativizePaths(detail)));
    } else if (event instanceof Event.OperationEnded e) {
      history.record(
          new Event.OperationEnded(
              e.number(), e.outcome(), relativizePaths(e.reason()), e.node(), e.proposal()));
    } else {
      history.record(event);
    }
  }

  public String relativizePaths(String text) {
    return text.replace(homes.directory().getParent() + "/", "");
  }

  public void subscribe(Consumer<Event> reader) {
    history.subscribe(entry -> reader.accept(entry.event()));
  }

  /** Shows the user a line that begins with the time of the run. */
  public void reportProgress(String line) {
    logbook.log("run.note " + line);
    progress.accept(loop.nowMillis() / 1_000 + " s: " + line);
  }
}
