package org.alphadelta.chaos.run;

import com.google.common.base.Throwables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.supervisor.Breakpoint;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.simulator.Sandbox;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.node.api.json.Json;

/**
 * Runs {@link NetworkRun} and the checker on a simulated machine. Only classes of the JDK can pass
 * into the {@link Sandbox}, so the scenario, the events and the result cross as text.
 */
final class SimulatedRun implements Function<BinaryOperator<String>, String> {
  /** The caller hears of one block in so many, which is enough to show progress. */
  private static final int REPORTED_BLOCKS = 10;

  /** Entries cross together, because each call to the outside waits for another process. */
  private static final long BATCH_MILLIS = 1_000;

  /**
   * What the inside tells the outside. The reply to the first is the job, and to any other whether
   * to stop.
   */
  private enum Topic {
    READY,
    ENTRIES,
    NOTE
  }

  private record Job(
      String name,
      String scenario,
      List<String> jars,
      String directory,
      boolean writesHistory,
      Optional<Long> untilMillis) {}

  private record Reported(long index, long millis, String event) {}

  private record Reports(List<Reported> entries) {}

  private record Ending(Optional<Result> result, int exitCode, List<String> errors) {}

  private final List<Reported> unreported = new ArrayList<>();
  private boolean isInterrupted;

  /**
   * Runs a scenario, and leaves its homes and logs in a directory. The runner's watcher gets no
   * messages, and only some blocks.
   *
   * @param untilMillis the moment of a {@link Breakpoint}
   * @throws OperatorError if the network cannot be set up
   */
  static Result run(
      ScenarioRunner runner,
      Scenario scenario,
      RunDirectory directory,
      boolean writesHistory,
      Optional<Long> untilMillis,
      Simulators simulators) {
    List<Path> jars = runner.catalog().jars();
    Job job =
        new Job(
            scenario.name(),
            ScenarioWriter.write(scenario),
            jars.stream().map(Path::toString).toList(),
            directory.path().toString(),
            writesHistory,
            untilMillis);
    BinaryOperator<String> outside =
        (topic, text) -> {
          switch (Topic.valueOf(topic)) {
            case READY -> {
              return Json.toTree(job).toString();
            }
            case NOTE -> runner.notes().accept(text);
            case ENTRIES ->
                Simulators.parseJson(text, Reports.class).entries().stream()
                    .map(
                        one ->
                            new Entry(one.index(), one.millis(), HistoryJson.decode(one.event())))
                    .forEach(runner.watcher());
          }
          return String.valueOf(runner.interrupted().getAsBoolean());
        };
    Ending ending =
        Simulators.parseJson(
            simulators.run(
                jars.stream().map(Extensions::jarOf).distinct().toList(), scenario.seed(), outside),
            Ending.class);
    return ending.result().orElseThrow(() -> new OperatorError(ending.exitCode(), ending.errors()));
  }

  @Override
  public String apply(BinaryOperator<String> outside) {
    Job job = Json.read(callOutside(outside, Topic.READY, ""), Job.class);
    RunDirectory directory = new RunDirectory(Path.of(job.directory()));
    try {
      ChaosCatalog catalog =
          ChaosCatalog.builtIn()
              .and(ChaosCatalog.loadFrom(job.jars().stream().map(Path::of).toList()));
      Scenario scenario = ScenarioReader.read(job.name(), job.scenario(), catalog.names());
      ScenarioRunner runner =
          new ScenarioRunner(
              catalog,
              entry -> bufferEntryAndFlushIfDue(outside, entry),
              () -> isInterrupted,
              note -> {
                sendEntriesAndPollInterrupt(outside);
                callOutside(outside, Topic.NOTE, note);
              });
      if (job.untilMillis().isPresent()) {
        return runUntil(job.untilMillis().get(), runner, scenario, directory);
      }
      Function<Consumer<Entry>, Result> run =
          reader -> runner.runOnNodes(scenario, reader, directory, checker -> Narrator.SILENT);
      Result result =
          job.writesHistory()
              ? runner.runWritingHistoryFile(directory, run)
              : run.apply(runner.watcher());
      return encodeEnding(result);
    } catch (OperatorError e) {
      return Json.toTree(new Ending(Optional.empty(), e.exitCode(), e.lines())).toString();
    } catch (RuntimeException e) {
      Throwable cause = Throwables.getRootCause(e);
      String line =
          "The verdict is unknown, because the runner or the checker has failed: "
              + cause
              + Stream.of(cause.getStackTrace())
                  .filter(frame -> frame.getModuleName() == null)
                  .findFirst()
                  .map(frame -> " at " + frame)
                  .orElse("");
      return Json.toTree(new Ending(Optional.empty(), ExitCode.CANNOT_TELL, List.of(line)))
          .toString();
    } finally {
      sendEntriesAndPollInterrupt(outside);
    }
  }

  /** The breakpoint ends the simulation, so this returns only if the run ends before it. */
  private static String runUntil(
      long millis, ScenarioRunner runner, Scenario scenario, RunDirectory directory) {
    try (HistoryFile.Writer file = HistoryFile.openWriter(directory.history())) {
      Function<Checker, Narrator> breakpoint =
          checker ->
              new Breakpoint(
                  millis,
                  diagnosis -> {
                    file.close();
                    return encodeEnding(
                        checker.result().withDiagnosisUnlessValid(Optional.of(diagnosis)));
                  });
      return encodeEnding(
          runner
              .runOnNodes(scenario, file.andThen(runner.watcher()), directory, breakpoint)
              .withDiagnosisUnlessValid(Optional.empty()));
    }
  }

  private static String encodeEnding(Result result) {
    return Json.toTree(new Ending(Optional.of(result), ExitCode.DONE, List.of())).toString();
  }

  private void bufferEntryAndFlushIfDue(BinaryOperator<String> outside, Entry entry) {
    Event event = entry.event();
    boolean isFrequent =
        event instanceof Event.MessageSent
            || event instanceof Event.MessageDelivered
            || event instanceof Event.MessageLost
            || event instanceof Event.ClientRequested
            || event instanceof Event.ClientAnswered
            || event instanceof Event.ClientInformed
            || event instanceof Event.BalanceServed
            || event instanceof Event.StateShared
            || event instanceof Event.SignatureAnswered
            || event instanceof Event.StateAnswered
            || (event instanceof Event.BlockStored stored
                && stored.block().block().height() % REPORTED_BLOCKS != 0);
    if (!isFrequent) {
      unreported.add(new Reported(entry.index(), entry.millis(), HistoryJson.encode(event)));
    }
    // The clock stands still while a run starts and closes.
    boolean isMilestone = event instanceof Event.RunStarted || event instanceof Event.NodeStopped;
    if (isMilestone
        || (!unreported.isEmpty()
            && entry.millis() >= unreported.getFirst().millis() + BATCH_MILLIS)) {
      sendEntriesAndPollInterrupt(outside);
    }
  }

  private void sendEntriesAndPollInterrupt(BinaryOperator<String> outside) {
    String text = Json.toTree(new Reports(unreported)).toString();
    unreported.clear();
    isInterrupted = Boolean.parseBoolean(callOutside(outside, Topic.ENTRIES, text));
  }

  private static String callOutside(BinaryOperator<String> outside, Topic topic, String text) {
    return Simulation.callOutsideSandbox(() -> outside.apply(topic.name(), text));
  }
}
