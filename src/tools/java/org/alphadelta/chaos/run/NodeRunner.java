package org.alphadelta.chaos.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;

/**
 * Runs the scenarios of a search on whole nodes. A simulated run leaves only its logs and commands,
 * in {@code SERIES-SEED}, and only if it is not valid. Its seed repeats the rest. A real run stays
 * in the {@linkplain RunDirectory#nextUnused next} directory of a series, without its homes if it
 * violates nothing.
 */
record NodeRunner(
    ChaosCatalog catalog, Mode mode, Path series, Consumer<String> notes, Simulators simulators)
    implements Runner {
  /** LevelDB syncs for real when it opens, which takes a tenth of a scenario's time on a disk. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private static final long SCRATCH_BYTES = 2L << 30;

  @Override
  public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    try {
      if (mode == Mode.SIM) {
        return simulate(scenario, reader, cancelled);
      }
      RunDirectory directory = RunDirectory.create(RunDirectory.nextUnused(series).path());
      notes.accept(
          directory.path()
              + ": "
              + scenario.operations().stream().map(OperationCall::describe).toList());
      // The scenario's own limit does not count the time in which nodes start.
      BooleanSupplier stop =
          Shrinker.deadlineAfter(scenario.end().atMost().plusMinutes(5), cancelled);
      Result result =
          new ScenarioRunner(catalog, reader, stop, line -> notes.accept("  " + line))
              .run(scenario, mode, directory)
              .result();
      if (result.violatedProperties().isEmpty()) {
        Directories.delete(directory.path().resolve("homes"));
      }
      return result;
    } catch (OperatorError | IllegalStateException e) {
      notes.accept("Seed " + scenario.seed() + " could not run: " + e.getMessage());
      return new Result(Verdict.UNKNOWN, String.valueOf(e.getMessage()), List.of(), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Result simulate(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled)
      throws IOException {
    Path scratch =
        Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > SCRATCH_BYTES
            ? Files.createTempDirectory(MEMORY, "adn-chaos")
            : Files.createTempDirectory("adn-chaos");
    Failure.Watch watch = new Failure.Watch();
    boolean isValid = false;
    try {
      Result result =
          SimulatedRun.run(
              new ScenarioRunner(catalog, watch.andThen(reader), cancelled, line -> {}),
              scenario,
              new RunDirectory(scratch),
              false,
              Optional.empty(),
              simulators);
      isValid = watch.verdict(scenario, result) == Verdict.VALID;
      return result;
    } finally {
      if (!isValid && !cancelled.getAsBoolean()) {
        keepLogs(scratch, Path.of(series + "-" + scenario.seed()));
      }
      Directories.delete(scratch);
    }
  }

  private static void keepLogs(Path run, Path target) throws IOException {
    Directories.delete(target);
    Files.createDirectories(target);
    MergedLog.readAll(run).write(target);
    try (Stream<Path> files =
        Files.find(
            run,
            2,
            (file, attributes) -> file.toString().matches(".*(\\.log|\\.jsonl|commands\\.sh)"))) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  @Override
  public int atOnce() {
    return mode == Mode.SIM ? simulators.count() : 1;
  }

  @Override
  public boolean accepts(Scenario scenario) {
    try {
      catalog.read(new ScenarioSource("scenario", ScenarioWriter.write(scenario)), Set.of(mode));
      return mode == Mode.SIM || NetworkRun.missingPrerequisites(scenario).isEmpty();
    } catch (OperatorError refused) {
      return false;
    }
  }
}
