package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.run.Batch;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn chaos run}: runs scenarios, checks their histories and writes reports. */
@Command(
    name = "run",
    description = {
      "Run scenarios in the simulator or on real processes, and check what happened.",
      "Exits with 0 if all runs are valid, 3 if one is invalid, 4 if one did not test all that it "
          + "should, and 2 if a file has errors."
    },
    footer = {
      "  adn chaos run one-equivocator",
      "  adn chaos run my-scenario.conf --on both",
      "  adn chaos run late-precommits --with LatePrecommits.java",
      "  adn chaos run split-brain --runs 20 --out results -o json"
    })
public final class ChaosRunCommand extends BatchCommand {
  private static final int MAX_RUNS = 10_000;

  /** Nobody has asked this command to shrink, so it takes only a tenth of the usual budget. */
  private static final int SHRINK_DIVISOR = 10;

  /** The values of {@code --on}. */
  enum Where implements Labeled {
    SIM,
    ENGINE,
    REAL,
    BOTH;

    /** An empty element leaves the choice of the simulator to the scenario. */
    List<Optional<Mode>> modes() {
      return switch (this) {
        case SIM -> List.of(Optional.of(Mode.SIM));
        case ENGINE -> List.of(Optional.of(Mode.ENGINE));
        case REAL -> List.of(Optional.of(Mode.REAL));
        case BOTH -> List.of(Optional.empty(), Optional.of(Mode.REAL));
      };
    }

    @Override
    public String toString() {
      return label();
    }
  }

  @Parameters(
      paramLabel = "NAME|FILE",
      arity = "1..*",
      description =
          "A scenario file, or a name from 'adn chaos list'. A behaviour, fault or operation runs in the scenario that 'adn chaos show NAME' prints.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--on",
      paramLabel = "sim|engine|real|both",
      description =
          "Whole nodes in the simulator, only their consensus engines, or real processes (default: sim, or engine for a scenario that only it can run). "
              + "With both, which is sim and real, different verdicts are a failure.")
  private Optional<Where> where = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Seed of the first run (default: the scenario's).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Runs of each scenario, with consecutive seeds (default: 1).")
  private int runs = 1;

  @Option(
      names = "--no-shrink",
      description = "Do not search for the smallest scenario after an invalid simulated run.")
  private boolean noShrink;

  @Override
  public Integer call() throws IOException {
    require(runs >= 1 && runs <= MAX_RUNS, "--runs must be from 1 to " + MAX_RUNS + ".");
    ChaosCatalog catalog = catalog();
    List<Batch.Job> jobs = readJobs(catalog);
    return runBatch(catalog, jobs, jobs.getFirst().scenario().name(), /* keepsValidRuns= */ true);
  }

  /** Reads all scenarios before any runs, and reports the errors of all files at once. */
  private List<Batch.Job> readJobs(ChaosCatalog catalog) {
    List<Batch.Job> jobs = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (String name : names) {
      try {
        ScenarioSource source = findScenario(name, catalog);
        List<Mode> modes =
            where.map(Where::modes).orElse(List.of(Optional.empty())).stream()
                .map(mode -> catalog.chooseMode(source, mode))
                .toList();
        Scenario scenario = catalog.read(source, Set.copyOf(modes));
        if (modes.contains(Mode.REAL)) {
          NetworkRun.requirePossible(scenario);
        }
        for (int i = 0; i < runs; i++) {
          Scenario seeded = scenario.withSeed(seed.orElse(scenario.seed()) + i);
          modes.forEach(mode -> jobs.add(new Batch.Job(name, seeded, mode)));
        }
      } catch (OperatorError e) {
        problems.addAll(e.lines());
      }
    }
    if (!problems.isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, problems);
    }
    return jobs;
  }

  /** The name of a catalogue entry stands for its shortest scenario. */
  private ScenarioSource findScenario(String name, ChaosCatalog catalog) {
    return catalog
        .names()
        .find(name)
        .filter(
            entry -> !ScenarioSource.SHIPPED.contains(name) && !Files.isRegularFile(Path.of(name)))
        .map(this::announceExample)
        .orElseGet(() -> ScenarioSource.find(name));
  }

  private ScenarioSource announceExample(CatalogEntry entry) {
    List<String> lines = Entries.exampleScenario(entry);
    if (entry.parameters().stream().anyMatch(Parameter::required)) {
      say(entry.name() + " runs with example values. To choose others, write a scenario file:");
      lines.forEach(line -> say("  " + line));
    }
    return new ScenarioSource(entry.name(), String.join("\n", lines));
  }

  @Override
  void afterRuns(Batch batch, ScenarioRunner runner, RunProgress progress) throws IOException {
    for (Outcome run : batch.findRunsToShrink()) {
      if (!noShrink && !runner.interrupted().getAsBoolean()) {
        shrink(run, runner, progress);
      }
    }
  }

  private void shrink(Outcome run, ScenarioRunner runner, RunProgress progress) throws IOException {
    progress.printNote(
        run.scenario().name()
            + " is invalid. Searching for the smallest scenario that fails in the same way. Ctrl-C ends the search.");
    boolean isCutShort =
        runner
            .shrink(
                run,
                SearchCommand.defaultShrinkRuns(run.mode()) / SHRINK_DIVISOR,
                search -> progress.wrapWithProgress("Shrinking", search))
            .filter(found -> !found.complete())
            .isPresent();
    if (isCutShort) {
      String smallest = run.directory().orElseThrow().smallest().toString();
      progress.printNote(
          "The search has stopped early. To go on: "
              + ShellLine.chaos(
                  List.of("shrink", smallest, "--on", run.mode().label()),
                  runner.catalog().given()));
    }
  }
}
