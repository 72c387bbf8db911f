package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.RealRunner;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn chaos shrink}: finds the smallest scenario that violates the same property. */
@Command(
    name = "shrink",
    description = {
      "Find the smallest scenario that fails like this one.",
      "A life shrinks on real processes. Any other run must fail in the simulator. Exits with 0 "
          + "after writing the smallest scenario, and with 4 if the scenario does not fail."
    },
    footer = {
      "  adn chaos shrink adn-chaos/two-equivocators-1",
      "  adn chaos shrink my-scenario.conf --for 5m --out smallest"
    })
public final class ShrinkCommand extends SearchCommand {
  /** How many seeds are tried for a scenario that does not fail with its own. */
  private static final int SEEDS = 20;

  @Parameters(
      paramLabel = "RUN|FILE",
      description = "The directory of a run, a scenario file or a shipped scenario.")
  private String name = "";

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeLimit.class,
      description = "The longest time to search (default: 1m, and 10m for a life).")
  private Optional<Duration> limit = Optional.empty();

  @Override
  public Integer call() throws IOException {
    ChaosCatalog catalog = catalog();
    Optional<StoredRun> stored =
        Files.isDirectory(Path.of(name))
            ? Optional.of(StoredRun.at(Path.of(name)).complete())
            : Optional.empty();
    Function<Set<Mode>, Scenario> reader =
        modes ->
            stored
                .map(run -> run.scenario(catalog, modes))
                .orElseGet(() -> catalog.read(ScenarioSource.find(name), modes));
    if (reader.apply(Set.of()).isLife()) {
      return shrinkLife(reader.apply(Set.of(Mode.REAL)), stored, catalog);
    }
    Scenario scenario = reader.apply(Set.of(Mode.ENGINE));
    List<String> violated = stored.map(ShrinkCommand::violated).orElse(List.of());
    checkOut();
    try (Interruption interruption = new Interruption()) {
      BooleanSupplier cancelled = Shrinker.after(limit.orElse(Shrinker.TIME_LIMIT), interruption);
      Failure found = reproduce(scenario, catalog.engine(), violated, cancelled);
      ObjectNode json = shrinkAndRecord(found, catalog, cancelled);
      print(lines(json), json);
      return ExitCode.DONE;
    }
  }

  /** A stored life has its failure in its history, so it need not run again. */
  private int shrinkLife(Scenario life, Optional<StoredRun> stored, ChaosCatalog catalog)
      throws IOException {
    RunDirectory directory = RunDirectory.create(out(life.name()));
    Runner runner = new RealRunner(catalog, directory.path().resolve("try"), this::say);
    try (Interruption interruption = new Interruption()) {
      Failure.Watch watch = new Failure.Watch();
      stored.ifPresent(run -> HistoryFile.read(run.history(), watch));
      Result result =
          stored.isPresent()
              ? ScenarioRunner.of(catalog).check(life, stored.get().history())
              : runner.run(life, watch, interruption);
      Optional<Failure> found = watch.failure(life, result, any -> !interruption.getAsBoolean());
      if (found.isEmpty()) {
        throw new OperatorError(
            ExitCode.CANNOT_TELL, "There is no violation to shrink. " + result.summary());
      }
      BooleanSupplier stop = Shrinker.after(limit.orElse(Shrinker.LIFE_TIME_LIMIT), interruption);
      Failure best = Shrinker.shrink(found.get(), runner, stop).smallest();
      String text = ScenarioWriter.write(best.scenario());
      Path file = Files.writeString(directory.smallest(), text);
      String again =
          ShellLine.chaos(List.of("run", file.toString(), "--on", "real"), catalog.jars());
      var outcome =
          new Outcome(best.scenario(), Mode.REAL, best.result(), Optional.of(directory), again);
      print(
          (text + "\nNext: " + again).lines().toList(), outcome.json().put("smallest_text", text));
      return ExitCode.DONE;
    }
  }

  private static List<String> violated(StoredRun run) {
    return Streams.stream(run.result().path("properties"))
        .filter(property -> property.path("verdict").asText().equals(Verdict.INVALID.label()))
        .map(property -> property.path("name").asText())
        .toList();
  }

  /**
   * Makes the scenario fail in the simulator, with one of the wanted properties if any is given.
   */
  private Failure reproduce(
      Scenario scenario, Runner runner, List<String> wanted, BooleanSupplier cancelled) {
    Predicate<String> counts = property -> wanted.isEmpty() || wanted.contains(property);
    int tried = 0;
    for (; tried < SEEDS && !cancelled.getAsBoolean(); tried++) {
      Optional<Failure> found =
          Failure.of(
              scenario.withSeed(scenario.seed() + tried), runner, entry -> {}, counts, cancelled);
      if (found.isPresent()) {
        return found.get();
      }
      if (tried == 0) {
        say("Seed " + scenario.seed() + " has not failed in the simulator. Trying the next seeds.");
      }
    }
    String property = wanted.isEmpty() ? "a property" : String.join(" or ", wanted);
    String advice =
        tried < SEEDS
            ? "Allow more time with --for."
            : "'adn chaos explore FILE' searches for a failure.";
    throw new OperatorError(
        ExitCode.CANNOT_TELL,
        "%s has not violated %s in %s simulated runs, so there is nothing to shrink. %s"
            .formatted(name, property, tried, advice));
  }
}
