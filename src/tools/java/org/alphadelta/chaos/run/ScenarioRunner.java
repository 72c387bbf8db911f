package org.alphadelta.chaos.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.engine.VerificationCache;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.report.Report;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.chaos.supervisor.Breakpoint;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.core.OperatorError;

/**
 * Connects an engine to the checker and to the files of a run.
 *
 * @param watcher receives the history of each run, for example to show progress
 * @param interrupted ends a run early. Its history is still closed and checked.
 * @param notes receives a line for each thing that an operator of real processes would notice
 */
public record ScenarioRunner(
    ChaosCatalog catalog,
    Consumer<Entry> watcher,
    BooleanSupplier interrupted,
    Consumer<String> notes) {
  private static final Duration LONGEST_STEP = Duration.ofSeconds(20);

  public static ScenarioRunner of(ChaosCatalog catalog) {
    return new ScenarioRunner(catalog, entry -> {}, () -> false, line -> {});
  }

  /** Runs a scenario, and writes all files of its directory. */
  public Outcome run(Scenario scenario, Mode mode, RunDirectory directory) throws IOException {
    return writeReports(runAndRecord(scenario, mode, directory, new Simulators(1)));
  }

  /**
   * Simulates whole nodes up to a {@link Breakpoint}, and writes no report. The result has a
   * diagnosis only if the run has lasted that long.
   */
  public Result runUntil(long millis, Scenario scenario, RunDirectory directory)
      throws IOException {
    Files.writeString(directory.scenario(), ScenarioWriter.write(scenario));
    Result result =
        SimulatedRun.run(this, scenario, directory, true, Optional.of(millis), new Simulators(1));
    MergedLog.readAll(directory.path()).write(directory.path());
    return result;
  }

  /** Runs a scenario on real processes, with a narrator that can read the run's checker. */
  public Outcome runNarrated(
      Scenario scenario, RunDirectory directory, Function<Checker, Narrator> narrators)
      throws IOException {
    return writeReports(runAndRecord(scenario, Mode.REAL, directory, new Simulators(1), narrators));
  }

  /** Runs a scenario, and writes only the scenario and the history. */
  Outcome runAndRecord(Scenario scenario, Mode mode, RunDirectory directory, Simulators simulators)
      throws IOException {
    return runAndRecord(scenario, mode, directory, simulators, checker -> Narrator.SILENT);
  }

  private Outcome runAndRecord(
      Scenario scenario,
      Mode mode,
      RunDirectory directory,
      Simulators simulators,
      Function<Checker, Narrator> narrators)
      throws IOException {
    Files.writeString(directory.scenario(), ScenarioWriter.write(scenario));
    Result result =
        switch (mode) {
          case SIM ->
              SimulatedRun.run(this, scenario, directory, true, Optional.empty(), simulators);
          case ENGINE -> runWritingHistoryFile(directory, reader -> runOnEngine(scenario, reader));
          case REAL ->
              runWritingHistoryFile(
                  directory, reader -> runOnNodes(scenario, reader, directory, narrators));
        };
    // The simulated machine knows only the properties that it can find in a jar.
    if (interrupted.getAsBoolean() || (mode == Mode.SIM && !catalog.properties().isEmpty())) {
      Result again = checkHistory(scenario, directory.history());
      if (again.verdict() == Verdict.UNKNOWN && !interrupted.getAsBoolean()) {
        requireSameViolations(result, again);
      }
      result = again.withDiagnosisUnlessValid(result.diagnosis());
    }
    return new Outcome(
        scenario, mode, result, Optional.of(directory), directory.replayCommand(catalog.given()));
  }

  private static void requireSameViolations(Result simulated, Result again) {
    for (Result.PropertyResult violated : simulated.violatedProperties()) {
      if (again.properties().stream()
          .noneMatch(one -> one.name().equals(violated.name()) && !one.findings().isEmpty())) {
        throw OperatorError.usage(
            "The property '%s' has stopped the simulation, but holds when the history is checked again. A simulation creates its own instance, with the constructor without parameters. Put your settings into that constructor, or remove it."
                .formatted(violated.name()));
      }
    }
  }

  /** Writes the report and the results of a recorded run. */
  Outcome writeReports(Outcome run) throws IOException {
    RunDirectory directory = run.directory().orElseThrow();
    Files.writeString(directory.junit(), JunitFile.of(List.of(run)));
    var subject = new Report.Subject(run.scenario(), catalog.names(), run.result(), run.replay());
    Report.write(directory.path(), subject, directory.history());
    Files.writeString(directory.result(), run.toJson().toPrettyString() + "\n");
    return run;
  }

  private Result runOnEngine(Scenario scenario, Consumer<Entry> reader) {
    if (catalog.jars().isEmpty() && catalog.properties().isEmpty()) {
      return catalog.engineRunner().run(scenario, reader, interrupted);
    }
    return Watchdog.runWithStepTimeout(
        LONGEST_STEP,
        step ->
            catalog.engineRunner().run(scenario, reader, () -> runStepAndCheckInterrupted(step)));
  }

  /** Gives a run a reader that writes the history file. */
  Result runWritingHistoryFile(RunDirectory directory, Function<Consumer<Entry>, Result> run) {
    try (HistoryFile.Writer file = HistoryFile.openWriter(directory.history())) {
      return run.apply(entry -> file.andThen(watcher).accept(relabelEndIfInterrupted(entry)));
    }
  }

  private boolean runStepAndCheckInterrupted(Runnable step) {
    step.run();
    return interrupted.getAsBoolean();
  }

  Result runOnNodes(
      Scenario scenario,
      Consumer<Entry> reader,
      RunDirectory directory,
      Function<Checker, Narrator> narrators) {
    Checker checker = catalog.checker(scenario, new VerificationCache(true));
    Narrator narrator = narrators.apply(checker);
    BooleanSupplier stop =
        () ->
            (checker.isViolated() && !narrator.continuesAfterViolation())
                || interrupted.getAsBoolean();
    RunHistory history = new RunHistory();
    history.subscribe(reader.andThen(checker));
    history.setInterruptionSource(interrupted);
    UnaryOperator<Result> explained =
        NetworkRun.run(
            scenario,
            history,
            new NetworkRun.Options(
                directory.path(),
                catalog.jars(),
                stop,
                notes,
                narrator,
                checker.facts(),
                catalog.workload(scenario.workload())));
    return explained.apply(checker.result());
  }

  /** An engine takes every request to stop for a violation. Only this class knows the cause. */
  private Entry relabelEndIfInterrupted(Entry entry) {
    return entry.event() instanceof Event.RunEnded(Event.EndCause cause)
            && cause == Event.EndCause.VIOLATION
            && interrupted.getAsBoolean()
        ? new Entry(entry.index(), entry.millis(), new Event.RunEnded(Event.EndCause.INTERRUPTED))
        : entry;
  }

  /**
   * Searches for the smallest scenario that fails like a simulated run, and writes it into the
   * run's directory.
   *
   * @param budget the most runs to make
   * @param watched wraps the runner of the search, for example to show progress
   * @return empty if the run was not invalid
   */
  public Optional<Shrinker.Shrunk> shrink(Outcome run, int budget, UnaryOperator<Runner> watched)
      throws IOException {
    RunDirectory directory = run.directory().orElseThrow();
    Runner simulator = watched.apply(catalog.runner(run.mode(), directory.path(), notes));
    Failure.Watch watch = new Failure.Watch();
    HistoryFile.read(directory.history(), watch);
    Optional<Shrinker.Shrunk> shrunk =
        watch
            // A scenario without its fault would miss the expected answer too.
            .failure(run.scenario(), run.result(), property -> !property.startsWith("expected-"))
            .map(failure -> Shrinker.shrink(failure, simulator, budget, interrupted));
    if (shrunk.isPresent()) {
      Files.writeString(
          directory.smallest(), ScenarioWriter.write(shrunk.get().smallest().scenario()));
      Files.writeString(directory.result(), run.toJson().toPrettyString() + "\n");
    }
    return shrunk;
  }

  /** Checks a history as it is on disk. Nothing runs, and nothing is written. */
  public Result checkHistory(Scenario scenario, Path history) {
    Checker checker = catalog.checker(scenario, new VerificationCache(true));
    HistoryFile.read(history, checker);
    return checker.result();
  }
}
