package org.alphadelta.chaos.cli;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn chaos shrink}: finds the smallest scenario that violates the same property. */
@Command(
    name = "shrink",
    description = {
      "Find the smallest scenario that fails like this one.",
      "A run on real processes must also fail in the simulator, unless you give --on real. Exits with 0 "
          + "after writing the smallest scenario, and with 4 if the scenario does not fail."
    },
    footer = {
      "  adn chaos shrink adn-chaos/two-equivocators-1",
      "  adn chaos shrink my-scenario.conf --runs 100 --out smallest"
    })
public final class ShrinkCommand extends SearchCommand {
  /** How many seeds are tried for a scenario that does not fail with its own. */
  private static final int SEEDS = 20;

  @Parameters(
      paramLabel = "RUN|FILE",
      description = "The directory of a run, a scenario file or a shipped scenario.")
  private String name = "";

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "The most runs for smaller scenarios (default: 40, and 2000 with --on engine).")
  private Optional<Integer> runs = Optional.empty();

  @Override
  public Integer call() throws IOException {
    require(runs.orElse(1) > 0, "--runs must be at least 1.");
    ChaosCatalog catalog = catalog();
    Optional<StoredRun> stored =
        Files.isDirectory(Path.of(name))
            ? Optional.of(StoredRun.read(Path.of(name)).requireReplayable())
            : Optional.empty();
    ScenarioSource source =
        ScenarioSource.find(stored.map(run -> run.directory().scenario().toString()).orElse(name));
    stored.ifPresent(run -> run.readScenario(catalog, Set.of())); // names the jars that are missing
    boolean ranOnEngines = stored.isPresent() && stored.get().readMode() == Mode.ENGINE;
    Mode mode =
        catalog.chooseMode(
            source,
            requestedMode().isEmpty() && ranOnEngines ? Optional.of(Mode.ENGINE) : requestedMode());
    Scenario scenario =
        stored
            .map(run -> run.readScenario(catalog, Set.of(mode)))
            .orElseGet(() -> catalog.read(source, Set.of(mode)));
    List<String> violated = stored.map(ShrinkCommand::violatedProperties).orElse(List.of());
    RunDirectory directory = createRunDirectory(scenario.name());
    try (Interruption interruption = new Interruption()) {
      int budget = runs.orElse(defaultShrinkRuns(mode));
      ObjectNode json;
      try (RunProgress progress = startProgressDisplay()) {
        Runner runner = catalog.runner(mode, directory.path(), progress::printNote);
        Failure found =
            reproduce(
                scenario,
                progress.wrapWithProgress("Reproducing", runner),
                violated,
                interruption,
                progress);
        json =
            shrinkAndRecord(
                found, catalog, mode, runner, directory, budget, interruption, progress);
      }
      print(formatResult(json), json);
      return ExitCode.DONE;
    }
  }

  private static List<String> violatedProperties(StoredRun run) {
    return Streams.stream(run.result().path("properties"))
        .filter(property -> property.path("verdict").asString("").equals(Verdict.INVALID.label()))
        .map(property -> property.path("name").asString(""))
        .toList();
  }

  /**
   * Makes the scenario fail in the simulator, with one of the wanted properties if any is given.
   */
  private Failure reproduce(
      Scenario scenario,
      Runner runner,
      List<String> wanted,
      BooleanSupplier cancelled,
      RunProgress progress) {
    Predicate<String> counts = property -> wanted.isEmpty() || wanted.contains(property);
    int tried = 0;
    for (; tried < Math.min(SEEDS, runs.orElse(SEEDS)) && !cancelled.getAsBoolean(); tried++) {
      Optional<Failure> found =
          Failure.runAndFindViolation(
              scenario.withSeed(scenario.seed() + tried), runner, entry -> {}, counts, cancelled);
      if (found.isPresent()) {
        return found.get();
      }
      if (tried == 0) {
        progress.printNote("Seed " + scenario.seed() + " has not failed. Trying the next seeds.");
      }
    }
    String property = wanted.isEmpty() ? "a property" : String.join(" or ", wanted);
    String advice =
        tried < SEEDS
            ? "Allow more with --runs."
            : "'adn chaos explore FILE' searches for a failure.";
    throw new OperatorError(
        ExitCode.CANNOT_TELL,
        "%s has not violated %s in %s runs, so there is nothing to shrink. %s"
            .formatted(name, property, tried, advice));
  }
}
