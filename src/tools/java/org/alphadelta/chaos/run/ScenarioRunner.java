package org.alphadelta.chaos.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.Checker;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.History;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.report.Report;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.sim.Engines;
import org.alphadelta.chaos.sim.Simulator;
import org.alphadelta.chaos.sim.VerificationCache;

/**
 * Connects an engine to the checker and to the files of a run.
 *
 * @param watcher receives the history of each run, for example to show progress
 * @param interrupted ends a run early. Its history is still closed and checked.
 */
public record ScenarioRunner(
    ChaosCatalog catalog, Consumer<Entry> watcher, BooleanSupplier interrupted) {
  public static ScenarioRunner of(ChaosCatalog catalog) {
    return new ScenarioRunner(catalog, entry -> {}, () -> false);
  }

  /** Runs a scenario, and writes all files of its directory. */
  public Outcome run(Scenario scenario, Mode mode, RunDirectory directory) throws IOException {
    return write(record(scenario, mode, directory));
  }

  /** Runs a scenario, and writes only the scenario and the history. */
  Outcome record(Scenario scenario, Mode mode, RunDirectory directory) throws IOException {
    Files.writeString(directory.scenario(), ScenarioWriter.write(scenario));
    Result result;
    try (HistoryFile.Writer file = HistoryFile.writer(directory.history())) {
      result =
          switch (mode) {
            case SIM -> simulate(scenario, file.andThen(watcher), interrupted);
            case REAL -> throw new IllegalStateException("refused before");
          };
    }
    return new Outcome(
        scenario, mode, result, Optional.of(directory), directory.replay(catalog.jars()));
  }

  /** Writes the report and the results of a recorded run. */
  Outcome write(Outcome run) throws IOException {
    RunDirectory directory = run.directory().orElseThrow();
    Files.writeString(directory.junit(), JunitFile.of(List.of(run)));
    var subject = new Report.Subject(run.scenario(), catalog.names(), run.result(), run.replay());
    Report.write(directory.path(), subject, directory.history());
    Files.writeString(directory.result(), run.json().toPrettyString() + "\n");
    return run;
  }

  /** Simulates and checks a scenario without writing a file. Several threads may call it. */
  public Result simulate(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    VerificationCache cache = new VerificationCache(true);
    Checker checker = catalog.checker(scenario, cache);
    BooleanSupplier stop = () -> checker.violated() || cancelled.getAsBoolean();
    Simulator.run(
        scenario,
        catalog.behaviors(),
        history(checker, reader),
        new Simulator.Options(cache, Engines.REAL, stop));
    return checker.result();
  }

  /** An engine takes every request to stop for a violation. Only this class knows the cause. */
  private static History history(Checker checker, Consumer<Entry> reader) {
    Event stopped = new Event.RunEnded(Event.EndCause.VIOLATION);
    Event interrupted = new Event.RunEnded(Event.EndCause.INTERRUPTED);
    History history = new History();
    history.subscribe(
        entry -> {
          Entry told =
              stopped.equals(entry.event()) && !checker.violated()
                  ? new Entry(entry.index(), entry.millis(), interrupted)
                  : entry;
          reader.accept(told);
          checker.accept(told);
        });
    return history;
  }

  /** Checks a history as it is on disk. Nothing runs, and nothing is written. */
  public Result check(Scenario scenario, Path history) {
    Checker checker = catalog.checker(scenario, new VerificationCache(true));
    HistoryFile.read(history, checker.andThen(watcher));
    return checker.result();
  }
}
