package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.LifeSearch;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.RealRunner;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Explorer;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.ScenarioGenerator;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn chaos explore}: searches for a scenario that violates a property. */
@Command(
    name = "explore",
    description = {
      "Search for a failing scenario in the simulator or on real processes, and shrink it.",
      "Runs that reach a new state of consensus are kept and varied. Fewer than a third of the "
          + "validators are faulty, unless FILE has more. Exits with 0 if nothing fails, and with 3 "
          + "after writing the smallest failing scenario and its report."
    },
    footer = {
      "  adn chaos explore --for 10m",
      "  adn chaos explore --lives --on real --for 30m",
      "  adn chaos explore my-scenario.conf --for 2m --with my-behaviours.jar"
    })
public final class ExploreCommand extends SearchCommand {
  private static final Duration NOTE_EVERY = Duration.ofSeconds(10);
  private static final int SURVEYED_LIVES = 5_000;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description =
          "A scenario file or shipped scenario. It runs first; then its network stays and its rules vary. "
              + "Without it, runs are short and have four to seven validators.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeLimit.class,
      description = "How long to search (default: 1m). A life that has begun runs to its end.")
  private Optional<Duration> time = Optional.empty();

  @Option(
      names = "--lives",
      description = "Draw whole lives of a network. The same --out continues an earlier search.")
  private boolean lives;

  @Option(
      names = "--on",
      paramLabel = "sim|real",
      description = "Lives run on real processes, and all else in the simulator.")
  private Optional<String> on = Optional.empty();

  @Option(names = "--runs", paramLabel = "N", description = "Run N lives, in place of --for.")
  private Optional<Integer> runs = Optional.empty();

  @Option(
      names = "--shrink-for",
      paramLabel = "TIME",
      converter = Budget.class,
      description = "How long to shrink a failure, or 0 (default: 1m, and 10m for a life).")
  private Optional<Duration> shrinkFor = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The same seed tries the same scenarios in the same order (default: 1).")
  private long seed = 1;

  private BooleanSupplier noteDue = Shrinker.after(NOTE_EVERY);

  @Override
  public Integer call() throws IOException {
    String mode = lives ? "real" : "sim";
    require(on.orElse(mode).equals(mode), "Use --on real with --lives, and --on sim without it.");
    require(!lives || name.isEmpty(), "--lives draws its own scenarios. Leave out the file.");
    require(runs.isEmpty() || lives, "--runs counts lives. Add --lives, or use --for.");
    require(runs.isEmpty() || time.isEmpty(), "Give either --runs or --for.");
    require(runs.orElse(1) > 0, "--runs must be at least 1.");
    Duration limit = time.orElse(Duration.ofMinutes(1));
    return lives ? exploreLives(catalog(), limit) : simulate(catalog(), limit);
  }

  private int exploreLives(ChaosCatalog catalog, Duration limit) throws IOException {
    try (Interruption interruption = new Interruption()) {
      LifeSearch search = new LifeSearch(catalog, out("lives"), RealRun::lacks, SURVEYED_LIVES);
      say("Exploring lives with seed " + seed + ". Ctrl-C ends the search with its report.");
      Duration budget = shrinkFor.orElse(Shrinker.LIFE_TIME_LIMIT);
      BooleanSupplier timeUp = runs.isPresent() ? () -> false : Shrinker.after(limit);
      int left = runs.orElse(Integer.MAX_VALUE);
      while (left-- > 0 && !timeUp.getAsBoolean() && !interruption.getAsBoolean()) {
        search.live(seed, path -> new RealRunner(catalog, path, this::say), budget, interruption);
        say(search.summary());
      }
      print(search.lines(), search.json());
      return Outcome.exitCode(search.verdict());
    }
  }

  private int simulate(ChaosCatalog catalog, Duration limit) throws IOException {
    Optional<Scenario> given =
        name.map(file -> catalog.read(ScenarioSource.find(file), Set.of(Mode.ENGINE)));
    checkOut();
    Explorer explorer =
        new Explorer(
            catalog.engine(), new ScenarioGenerator(catalog.behaviors().entries()), given, seed);
    try (Interruption interruption = new Interruption()) {
      say(
          "Exploring for %s with seed %s. Ctrl-C ends the search."
              .formatted(ScenarioWriter.text(limit), seed));
      Optional<Failure> found = explorer.explore(Shrinker.after(limit, interruption), this::note);
      if (found.isEmpty()) {
        return nothingFound(explorer.progress());
      }
      say(
          "Found a violation of %s after %s."
              .formatted(found.get().property(), text(explorer.progress())));
      BooleanSupplier stop = Shrinker.after(shrinkFor.orElse(Shrinker.TIME_LIMIT), interruption);
      ObjectNode json = shrinkAndRecord(found.get(), catalog, stop);
      print(lines(json), withProgress(json, explorer.progress()));
      return ExitCode.NO;
    }
  }

  private boolean note(Explorer.Progress progress) {
    if (noteDue.getAsBoolean()) {
      say(text(progress) + " so far");
      noteDue = Shrinker.after(NOTE_EVERY);
    }
    return true;
  }

  private int nothingFound(Explorer.Progress progress) {
    boolean tested = progress.runs() > 0;
    Verdict verdict = tested ? Verdict.VALID : Verdict.UNKNOWN;
    String summary =
        tested
            ? "No property was violated in " + text(progress) + "."
            : "No run has ended in time. Allow more time with --for.";
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("verdict", verdict.label())
        .put("summary", summary)
        .putNull("scenario")
        .put("mode", Mode.ENGINE.label())
        .putNull("seed");
    List.of("culprits", "properties", "operations", "rules").forEach(json::putArray);
    json.putObject("fired");
    List.of("directory", "report", "smallest", "replay", "smallest_text").forEach(json::putNull);
    print(
        List.of(summary, "Next: search longer, or with another --seed."),
        withProgress(json, progress));
    return Outcome.exitCode(verdict);
  }

  private ObjectNode withProgress(ObjectNode json, Explorer.Progress progress) {
    json.putObject("explored")
        .put("seed", seed)
        .put("runs", progress.runs())
        .put("heights", progress.heights())
        .put("states", progress.states());
    return json;
  }

  private static String text(Explorer.Progress progress) {
    return String.format(
        Locale.ROOT,
        "%,d runs, %,d heights and %,d states of consensus",
        progress.runs(),
        progress.heights(),
        progress.states());
  }
}
