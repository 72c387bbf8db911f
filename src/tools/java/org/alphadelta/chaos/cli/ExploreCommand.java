package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.EngineSearch;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.run.Simulators;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.Explorer;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.FeatureGuide;
import org.alphadelta.chaos.search.OperationsGenerator;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn chaos explore}: searches for a scenario that violates a property. */
@Command(
    name = "explore",
    description = {
      "Search for a failing scenario, and shrink it.",
      "It draws whole scenarios of a network. With --on engine, it draws short runs and varies those that reach a new state of consensus. "
          + "Exits with 0 if nothing fails, with 3 after writing the smallest failing scenario and its report, and with 4 if a run did not reach its end."
    },
    footer = {
      "  adn chaos explore --for 10m",
      "  adn chaos explore --on engine --storms --runs 6",
      "  adn chaos explore my-scenario.conf --for 2m --with MyBehaviour.java"
    })
public final class ExploreCommand extends SearchCommand {
  private static final Duration NOTE_EVERY = Duration.ofSeconds(10);

  /** A drawn seed is short enough to type, and to be a number in any reader of JSON. */
  private static final long SEED_LIMIT = 1_000_000_000;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "A scenario file or shipped scenario, which runs with one seed after another.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeLimit.class,
      description = "How long to search (default: 1m). A run that has begun goes on to its end.")
  private Optional<Duration> time = Optional.empty();

  @Option(names = "--runs", paramLabel = "N", description = "Try N scenarios, in place of --for.")
  private Optional<Integer> runs = Optional.empty();

  @Option(
      names = "--storms",
      description =
          "With --on engine: draw long runs of up to 13 validators, some with remote signers.")
  private boolean storms;

  @Option(
      names = "--clusters",
      paramLabel = "WHICH",
      description =
          "Which drawn scenarios have a clustered validator: all, some or none (default: some).")
  private Optional<String> clusters = Optional.empty();

  @Option(
      names = "--power-cuts",
      description = "Draw only scenarios in which a running node loses its power.")
  private boolean powerCuts;

  @Option(
      names = "--payments",
      description =
          "Draw only scenarios with payers, and with orders on a validator's admin ports.")
  private boolean payments;

  @Option(
      names = "--handovers",
      description =
          "Draw only short scenarios in which a validator loses its disk or is restored around the handover to mainnet.")
  private boolean handovers;

  @Option(
      names = "--keep-going",
      description =
          "Do not stop at a failure, and do not shrink it. Each failing scenario is saved as a file.")
  private boolean keepGoing;

  @Option(
      names = "--shrink-runs",
      paramLabel = "N",
      description =
          "The most runs for shrinking a failure, or 0 (default: 40, and 2000 with --on engine).")
  private Optional<Integer> shrinkRuns = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "The same seed tries the same scenarios in the same order (default: a new seed, which is printed).")
  private Optional<Long> givenSeed = Optional.empty();

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description =
          "How many simulated scenarios run at once, each in a JVM of its own (default: one for each core and 4 GiB of memory).")
  private Optional<Integer> jobs = Optional.empty();

  private BooleanSupplier noteDue = Shrinker.deadlineAfter(NOTE_EVERY);
  private long seed;
  private long operations;
  private long succeeded;

  @Override
  public Integer call() throws IOException {
    require(runs.isEmpty() || time.isEmpty(), "Give either --runs or --for.");
    require(runs.orElse(1) > 0, "--runs must be at least 1.");
    require(shrinkRuns.orElse(0) >= 0, "--shrink-runs must be at least 0.");
    require(jobs.orElse(1) > 0, "--jobs must be at least 1.");
    seed = givenSeed.orElseGet(() -> shell().random().nextLong(SEED_LIMIT));
    ChaosCatalog catalog = catalog();
    Optional<ScenarioSource> source = name.map(ScenarioSource::find);

    Mode mode =
        source
            .map(file -> catalog.chooseMode(file, requestedMode()))
            .orElse(requestedMode().orElse(Mode.SIM));
    require(
        !storms || (mode == Mode.ENGINE && name.isEmpty()),
        "--storms needs --on engine, and no file.");
    require(jobs.isEmpty() || mode == Mode.SIM, "--jobs needs --on sim.");
    require(
        !powerCuts || (mode == Mode.SIM && name.isEmpty()),
        "--power-cuts needs --on sim, and no file.");
    require(
        !handovers || (mode == Mode.SIM && name.isEmpty() && !powerCuts && clusters.isEmpty()),
        "--handovers needs --on sim, and neither a file, --power-cuts nor --clusters.");
    require(
        !payments || (mode != Mode.ENGINE && name.isEmpty() && !handovers),
        "--payments needs whole nodes, and neither a file nor --handovers.");
    require(
        clusters.isEmpty() || (mode != Mode.ENGINE && name.isEmpty()),
        "--clusters needs whole nodes, and no file.");

    Optional<Scenario> given = source.map(file -> catalog.read(file, Set.of(mode)));
    RunDirectory directory = createRunDirectory("explored");
    int atOnce = Math.min(jobs.orElseGet(Simulators::maxWorkers), runs.orElse(Integer.MAX_VALUE));
    try (Interruption interruption = new Interruption();
        Simulators simulators = new Simulators(atOnce);
        RunProgress progress = startProgressDisplay()) {
      Runner runner = catalog.runner(mode, directory.path(), progress::printNote, simulators);
      Explorer.Guide guide = createGuide(catalog, mode, runner, given);
      Explorer explorer = new Explorer(progress.wrapWithProgress("Exploring", runner), guide);
      explorer.setRunListener(
          run -> reportRunAndSaveFailure(run, explorer, guide, directory, progress));
      progress.printNote(
          "Exploring with seed " + seed + ", " + mode.words() + ". Ctrl-C ends the search.");
      List<Failure> failures = searchForFailures(explorer, interruption);
      if (guide instanceof FeatureGuide scenarios) {
        Files.write(directory.path().resolve("pairs.txt"), scenarios.describeCoveredPairs());
      }
      if (keepGoing || failures.isEmpty()) {
        progress.close();
        return printSummary(explorer, guide, failures.size(), mode, directory);
      }
      ObjectNode json =
          shrinkAndRecord(
              failures.getFirst(),
              catalog,
              mode,
              runner,
              directory,
              shrinkRuns.orElse(defaultShrinkRuns(mode)),
              interruption,
              progress);
      progress.close();
      print(formatResult(json), addExplorationCounts(json, explorer, 1));
      return ExitCode.NO;
    }
  }

  private FeatureGuide.Clusters clusters() {
    return Labeled.of(FeatureGuide.Clusters.class, clusters.orElse("some"))
        .orElseThrow(() -> OperatorError.usage("--clusters must be all, some or none."));
  }

  private Explorer.Guide createGuide(
      ChaosCatalog catalog, Mode mode, Runner runner, Optional<Scenario> given) {
    if (given.isPresent()) {
      return Explorer.Guide.ofSeeds(seed, given.get()::withSeed);
    }
    if (handovers) {
      return Explorer.Guide.ofSeeds(
          seed, one -> OperationsGenerator.drawAroundHandover(catalog.names(), one));
    }
    Predicate<Scenario> canRun =
        scenario ->
            (!powerCuts || cutsPower(scenario))
                && (!payments || givesOrders(scenario))
                && runner.accepts(scenario);

    return mode == Mode.ENGINE
        ? EngineSearch.createGuide(catalog, seed, storms)
        : new FeatureGuide(catalog.names(), canRun, seed, clusters());
  }

  private static boolean givesOrders(Scenario scenario) {
    return scenario.operations().stream()
        .anyMatch(one -> one.is("pay") && one.arguments().flag("admin"));
  }

  private static boolean cutsPower(Scenario scenario) {
    return scenario.rules().stream()
        .flatMap(rule -> HostFault.of(rule).stream())
        .anyMatch(
            Set.of(HostFault.POWER_LOSS, HostFault.POWER_LOSS_AT_SYNC, HostFault.TOTAL_POWER_LOSS)
                ::contains);
  }

  private List<Failure> searchForFailures(Explorer explorer, BooleanSupplier cancelled) {
    BooleanSupplier isOver =
        runs.<BooleanSupplier>map(most -> () -> explorer.startedRunCount() >= most)
            .orElse(Shrinker.deadlineAfter(time.orElse(Duration.ofMinutes(1))));

    List<Failure> failures = new ArrayList<>();
    Optional<Failure> found;
    try (explorer) {
      do {
        found = explorer.searchUntilFailure(cancelled, () -> !isOver.getAsBoolean());
        found.ifPresent(failures::add);
      } while (keepGoing && found.isPresent());
    }
    return failures;
  }

  /**
   * Prints a line for each run of whole nodes. Other runs get one if they are not valid, and are
   * saved at once.
   */
  private void reportRunAndSaveFailure(
      Explorer.Run run,
      Explorer explorer,
      Explorer.Guide guide,
      RunDirectory directory,
      RunProgress progress) {
    Scenario scenario = run.trial().scenario();
    operations += scenario.operations().size();
    succeeded +=
        run.result().operations().stream().filter(one -> one.outcome().equals("done")).count();
    String line =
        "Run %s, seed %s: %s"
            .formatted(explorer.runCount(), scenario.seed(), run.verdict().label());
    if (run.verdict() != Verdict.VALID) {
      String property = run.failure().map(failure -> ", violates " + failure.property()).orElse("");
      progress.printNote(
          line
              + property
              + (scenario.hasOperations() ? ", which ends the streak. " : ". ")
              + run.result().summary());
      run.result().violatedProperties().stream()
          .limit(1)
          .flatMap(one -> one.findings().getFirst().evidence().stream())
          .forEach(one -> progress.printNote("  " + one));
      ResultText.describeDiagnosis(HistoryJson.toJson(run.result()), false)
          .forEach(one -> progress.printNote("  " + one));
      if (keepGoing || run.failure().isEmpty()) {
        save(scenario, directory, run.verdict().label() + "-" + explorer.runCount());
      }
    } else if (scenario.hasOperations()) {
      progress.printNote(line + ", " + explorer.validInARow() + " in a row.");
    } else if (noteDue.getAsBoolean()) {
      progress.printNote(describeProgress(explorer, guide) + " so far");
      noteDue = Shrinker.deadlineAfter(NOTE_EVERY);
    }
  }

  private static void save(Scenario scenario, RunDirectory directory, String name) {
    try {
      Files.writeString(directory.path().resolve(name + ".conf"), ScenarioWriter.write(scenario));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int printSummary(
      Explorer explorer, Explorer.Guide guide, int invalid, Mode mode, RunDirectory directory) {
    int unknown = explorer.inconclusive().size();
    Verdict verdict =
        invalid > 0
            ? Verdict.INVALID
            : unknown > 0 || explorer.runCount() == 0 ? Verdict.UNKNOWN : Verdict.VALID;
    String summary =
        describeProgress(explorer, guide) + ": " + invalid + " invalid, " + unknown + " unknown.";
    if (operations > 0) {
      summary +=
          " Valid in a row: %s. %s of %s operations succeeded (%s %%)."
              .formatted(
                  explorer.validInARow(), succeeded, operations, 100 * succeeded / operations);
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("verdict", verdict.label())
        .put("summary", summary)
        .putNull("scenario")
        .put("mode", mode.label())
        .putNull("seed");
    List.of("culprits", "properties", "operations", "rules", "reception").forEach(json::putArray);
    json.put("directory", directory.path().toString()).putObject("fired");
    List.of("diagnosis", "costs", "transfers", "report", "smallest", "replay", "smallest_text")
        .forEach(json::putNull);
    String next =
        invalid + unknown == 0
            ? "search longer. To repeat this search, add --seed " + seed + "."
            : "give the files in "
                + directory.path()
                + " to 'adn chaos run' or 'adn chaos shrink', with --on "
                + mode.label()
                + ".";
    print(List.of(summary, "Next: " + next), addExplorationCounts(json, explorer, invalid));
    return Outcome.exitCode(verdict);
  }

  private ObjectNode addExplorationCounts(ObjectNode json, Explorer explorer, int invalid) {
    json.putObject("explored")
        .put("seed", seed)
        .put("runs", explorer.runCount())
        .put("invalid", invalid)
        .put("unknown", explorer.inconclusive().size())
        .put("operations", operations)
        .put("operations_succeeded", succeeded)
        .put("valid_in_a_row", explorer.validInARow());
    return json;
  }

  private static String describeProgress(Explorer explorer, Explorer.Guide guide) {
    return Quantities.formatCount(explorer.runCount(), "run")
        + (guide.coverage().isEmpty() ? "" : " with " + guide.coverage());
  }
}
