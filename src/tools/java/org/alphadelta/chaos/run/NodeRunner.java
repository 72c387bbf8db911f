package org.alphadelta.chaos.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;

/**
 * Runs the scenarios of a search on whole nodes, each in the {@linkplain RunDirectory#next next}
 * directory of a series. A simulated run leaves no files, because its seed repeats it. A real run
 * loses only its homes, and only if it violates nothing.
 */
record NodeRunner(ChaosCatalog catalog, Mode mode, Path series, Consumer<String> notes)
    implements Runner {
  @Override
  public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    RunDirectory directory = RunDirectory.next(series);
    try {
      RunDirectory.create(directory.path());
      if (mode == Mode.SIM) {
        // If the simulator itself fails, this file remains.
        Files.writeString(directory.scenario(), ScenarioWriter.write(scenario));
        Result result =
            SimulatedRun.run(
                new ScenarioRunner(catalog, reader, cancelled, line -> {}),
                scenario,
                directory,
                false);
        Directories.delete(directory.path());
        return result;
      }
      notes.accept(
          directory.path() + ": " + scenario.life().stream().map(Operation::describe).toList());
      // The scenario's own limit does not count the time in which nodes start.
      BooleanSupplier stop = Shrinker.after(scenario.end().atMost().plusMinutes(5), cancelled);
      Result result =
          new ScenarioRunner(catalog, reader, stop, line -> notes.accept("  " + line))
              .run(scenario, mode, directory)
              .result();
      if (result.violated().isEmpty()) {
        Directories.delete(directory.path().resolve("homes"));
      }
      return result;
    } catch (OperatorError | IllegalStateException e) {
      notes.accept(directory.scenario() + " could not run: " + e.getMessage());
      return new Result(Verdict.UNKNOWN, String.valueOf(e.getMessage()), List.of(), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean accepts(Scenario scenario) {
    try {
      catalog.read(new ScenarioSource("life", ScenarioWriter.write(scenario)), Set.of(mode));
      return mode == Mode.SIM || RealRun.lacks(scenario).isEmpty();
    } catch (OperatorError refused) {
      return false;
    }
  }
}
