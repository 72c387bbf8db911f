package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.JoinPlan;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.supervisor.Breakpoint;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.cli.Table;
import org.alphadelta.core.DurationInput;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn chaos replay}: repeats an earlier run, or checks its history again. */
@Command(
    name = "replay",
    description = {
      "Repeat a run with the same scenario, seed and mode, or check its history again.",
      "The earlier run is never changed. Exits like 'adn chaos run', and with 4 if a simulated "
          + "replay is valid but has another history, or misses a violation of your own property. With --until, it exits with 0, or with 4 if the history is another."
    },
    footer = {
      "  adn chaos replay adn-chaos/one-equivocator-1",
      "  adn chaos replay adn-chaos/one-equivocator-1 --until 12.5s",
      "  adn chaos replay adn-chaos/one-equivocator-1 --check-only"
    })
public final class ReplayCommand extends ChaosCommand {
  private static final String IDENTICAL = "identical";
  private static final Pattern SECONDS = Pattern.compile("([0-9]{1,9}\\.[0-9]{1,3}) ?s");

  @Parameters(paramLabel = "RUN", description = "The directory of a run, or its history file.")
  private Path path = Path.of("");

  @Option(
      names = "--check-only",
      description = "Check the history as it is on disk. Nothing runs, and nothing is written.")
  private boolean checkOnly;

  @Option(
      names = "--until",
      paramLabel = "MOMENT",
      description =
          "Stop a simulated run at a time of its report, such as 12.5s, or at 'failure'. Leaves the homes, statuses and thread stacks of that moment.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty directory for the replay (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  @Mixin private final DetailsOption details = new DetailsOption();

  @Override
  public Integer call() throws IOException {
    require(!checkOnly || out.isEmpty(), "--check-only writes nothing. Leave out --out.");
    require(!checkOnly || until.isEmpty(), "--check-only runs nothing. Leave out --until.");
    StoredRun stored = StoredRun.read(path).requireReplayable();
    if (stored.isJoinRun() && !checkOnly) {
      throw OperatorError.usage(
          "This run joined a network of your own. Repeat it with: "
              + stored.result().path("replay").asString(""));
    }
    ChaosCatalog catalog = catalog();
    Mode mode = stored.readMode();
    require(
        until.isEmpty() || mode == Mode.SIM,
        (mode == Mode.REAL
                ? "Real processes do not repeat their timing"
                : "Engines have no homes, statuses or threads")
            + ", so --until needs a simulated run of whole nodes. Try: "
            + ShellLine.chaos(
                List.of("run", stored.directory().scenario().toString(), "--on", "sim"),
                catalog.given()));
    Scenario scenario = stored.readScenario(catalog, checkOnly ? Set.of() : Set.of(mode));
    if (stored.lacksExtensionJars(catalog)) {
      say("warning: " + stored.jarHint());
    }
    if (until.isPresent()) {
      return replayUntil(parseMomentMillis(until.get(), stored), stored, scenario, catalog);
    }
    return checkOnly
        ? checkHistory(stored, scenario, mode, catalog)
        : replay(stored, scenario, mode, catalog);
  }

  private int checkHistory(StoredRun stored, Scenario scenario, Mode mode, ChaosCatalog catalog) {
    Result result;
    try (RunProgress progress = startProgressDisplay()) {
      progress.setActivityText(() -> "Checking the history");
      result =
          stored.isJoinRun()
              ? JoinPlan.checkHistory(scenario, stored.history(), catalog)
              : ScenarioRunner.of(catalog).checkHistory(scenario, stored.history());
    }
    RunDirectory directory = stored.directory();
    ObjectNode json =
        new Outcome(
                scenario,
                mode,
                result,
                Optional.of(directory),
                directory.replayCommand(catalog.given()))
            .toJson()
            .putNull(IDENTICAL);
    List<String> lines = new ArrayList<>(ResultText.lines(json, details.isOn()));
    String before = stored.result().path("verdict").asString(result.verdict().label());
    lines.add("");
    lines.add(
        before.equals(result.verdict().label())
            ? ResultText.nextStep(json)
            : "The run and its report said "
                + before
                + ", so the history, the scenario or the properties have changed since."
                + " --check-only does not update the report.");
    print(lines, json);
    describeLostViolations(stored, result, catalog).forEach(this::say);
    return Outcome.exitCode(result.verdict());
  }

  private int replay(StoredRun stored, Scenario scenario, Mode mode, ChaosCatalog catalog)
      throws IOException {
    if (mode == Mode.REAL) {
      NetworkRun.requirePossible(scenario);
    }
    RunDirectory directory = RunDirectory.create(out, scenario.name());
    try (Interruption interruption = new Interruption()) {
      Outcome run;
      try (RunProgress progress = startProgressDisplay()) {
        run =
            new ScenarioRunner(
                    catalog,
                    progress.startShowingRun(scenario.name(), scenario),
                    interruption,
                    progress::printNote)
                .run(scenario, mode, directory);
      }
      ObjectNode json = run.toJson().putNull(IDENTICAL);
      boolean differs =
          mode != Mode.REAL && Files.mismatch(stored.history(), directory.history()) >= 0;
      if (mode != Mode.REAL) {
        json.put(IDENTICAL, !differs);
      }
      List<String> lines = new ArrayList<>(ResultText.lines(json, details.isOn()));
      lines.addAll(List.of("", describeComparison(mode, differs)));
      lines.add(
          differs
              ? "Next: judge the earlier history with --check-only, or compare the two files."
              : ResultText.nextStep(json));
      print(lines, json);
      List<String> lost =
          mode == Mode.REAL ? List.of() : describeLostViolations(stored, run.result(), catalog);
      lost.forEach(this::say);
      return (differs || !lost.isEmpty()) && run.verdict() == Verdict.VALID
          ? ExitCode.CANNOT_TELL
          : Outcome.exitCode(run.verdict());
    }
  }

  /**
   * Returns a warning for each of the user's properties that the earlier run has violated, if the
   * verdict is now valid. No file has the arguments that a test gave to a constructor.
   */
  private static List<String> describeLostViolations(
      StoredRun stored, Result now, ChaosCatalog catalog) {
    if (now.verdict() != Verdict.VALID) {
      return List.of();
    }
    List<String> own = catalog.properties().stream().map(one -> one.get().name()).toList();
    List<String> checked = now.properties().stream().map(Result.PropertyResult::name).toList();
    return stored.violatedProperties().stream()
        .filter(name -> own.contains(name) || !checked.contains(name))
        .map(
            "warning: The earlier run violated '%s', and the replay does not. A replay has only the properties in --with, and creates each with its constructor without parameters. If a test gave it arguments, put them into that constructor."
                ::formatted)
        .toList();
  }

  /** Returns the milliseconds of a moment that lies within the run. */
  private long parseMomentMillis(String text, StoredRun stored) {
    if (text.equals("failure")) {
      JsonNode millis = stored.result().at("/diagnosis/millis");
      require(
          millis.isNumber(),
          "This run has recorded no failure. Give --until a time, such as 12.5s.");
      return millis.asLong(0);
    }
    Matcher seconds = SECONDS.matcher(text);
    Optional<Long> millis =
        seconds.matches()
            ? Optional.of(new BigDecimal(seconds.group(1)).movePointRight(3).longValue())
            : DurationInput.parse(text).map(Duration::toMillis);
    require(
        millis.isPresent(),
        "'"
            + text
            + "' is not a moment. Give --until a time from 0s on, such as 12.5s or 2m, or 'failure'.");
    AtomicLong end = new AtomicLong();
    HistoryFile.read(stored.history(), entry -> end.set(entry.millis()));
    require(
        millis.orElseThrow() <= end.get(),
        "The run ended at "
            + Durations.formatExact(end.get())
            + ". Give --until a moment up to then.");
    return millis.orElseThrow();
  }

  private int replayUntil(long millis, StoredRun stored, Scenario scenario, ChaosCatalog catalog)
      throws IOException {
    RunDirectory directory = RunDirectory.create(out, scenario.name());
    Result result;
    try (Interruption interruption = new Interruption();
        RunProgress progress = startProgressDisplay()) {
      result =
          new ScenarioRunner(
                  catalog,
                  progress.startShowingRun(scenario.name(), scenario),
                  interruption,
                  progress::printNote)
              .runUntil(millis, scenario, directory);
    }
    if (result.diagnosis().isEmpty()) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "The replay ended before "
              + Durations.formatExact(millis)
              + ". It was interrupted, or the files, your classes or adn have changed. Replay without --until, and inspect that new run.");
    }
    long mismatch = Files.mismatch(stored.history(), directory.history());
    boolean differs = mismatch >= 0 && mismatch < Files.size(directory.history());
    ObjectNode json = HistoryJson.toJson(result).retain("diagnosis", "operations");
    json.put("directory", directory.path().toString()).put(IDENTICAL, !differs);
    Table text = new Table();
    ResultText.describeDiagnosis(json, true).forEach(text::row);
    text.row("")
        .row("Homes", directory.path().resolve("homes"))
        .row("Statuses", directory.path().resolve(Breakpoint.STATUSES))
        .row("Stacks", directory.path().resolve(Breakpoint.STACKS))
        .row("Logs", directory.path().resolve(MergedLog.FILE))
        .row("")
        .row(
            differs
                ? describeComparison(Mode.SIM, true)
                : "Up to this moment, the history is identical to the earlier one.");
    print(text.lines(), json);
    return differs ? ExitCode.CANNOT_TELL : ExitCode.DONE;
  }

  private static String describeComparison(Mode mode, boolean differs) {
    if (mode == Mode.REAL) {
      return "Real processes repeat the scenario, but not its timing, so the history is another.";
    }
    return differs
        ? "The history DIFFERS from the earlier one. The files, your classes or adn have changed."
        : "The history is identical to the earlier one, byte for byte.";
  }
}
