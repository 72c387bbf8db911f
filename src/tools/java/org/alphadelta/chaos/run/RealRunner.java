package org.alphadelta.chaos.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;

/**
 * Runs the scenarios of a search on real processes, each in the {@linkplain RunDirectory#next next}
 * directory of a series. It deletes the homes of a run that has passed.
 */
public record RealRunner(ChaosCatalog catalog, Path series, Consumer<String> notes)
    implements Runner {
  @Override
  public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    // The scenario's own limit does not count the time in which nodes start.
    BooleanSupplier stop = Shrinker.after(scenario.end().atMost().plusMinutes(5), cancelled);
    try {
      RunDirectory directory = RunDirectory.create(RunDirectory.next(series).path());
      notes.accept(
          directory.path() + ": " + scenario.life().stream().map(Operation::describe).toList());
      ScenarioRunner runner =
          new ScenarioRunner(catalog, reader, stop, line -> notes.accept("  " + line));
      Result result = runner.run(scenario, Mode.REAL, directory).result();
      if (LifeSearch.verdict(result) == Verdict.VALID) {
        Directories.delete(directory.path().resolve("homes"));
      }
      return result;
    } catch (OperatorError e) {
      return new Result(Verdict.UNKNOWN, String.join(" ", e.lines()), List.of(), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean accepts(Scenario scenario) {
    try {
      catalog.read(new ScenarioSource("life", ScenarioWriter.write(scenario)), Set.of(Mode.REAL));
      return true;
    } catch (OperatorError refused) {
      return false;
    }
  }
}
