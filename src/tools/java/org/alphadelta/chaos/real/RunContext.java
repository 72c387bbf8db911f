package org.alphadelta.chaos.real;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Terminal;

/**
 * The things that all parts of a real run share.
 *
 * @param progress receives lines for the user
 */
record RunContext(
    Scenario scenario,
    Homes homes,
    EventLoop loop,
    RunHistory history,
    Consumer<String> progress,
    Processes processes) {

  Terminal terminal() {
    return homes.terminal();
  }

  /** Returns the log file of a process. */
  Path log(String name) {
    return homes.directory().resolveSibling("logs").resolve(name + ".log");
  }

  /** Adds an event to the history. Only the loop's thread may call this. */
  void record(Event event) {
    history.record(event);
  }

  void subscribe(Consumer<Event> reader) {
    history.subscribe(entry -> reader.accept(entry.event()));
  }

  /** Shows the user a line that begins with the time of the run. */
  void say(String line) {
    progress.accept(loop.nowMillis() / 1_000 + " s: " + line);
  }
}
