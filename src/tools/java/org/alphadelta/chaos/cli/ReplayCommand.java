package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.JoinPlan;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn chaos replay}: repeats an earlier run, or checks its history again. */
@Command(
    name = "replay",
    description = {
      "Repeat a run with the same scenario, seed and mode, or check its history again.",
      "The earlier run is never changed. Exits like 'adn chaos run', and with 4 if a simulated "
          + "replay is valid but has another history."
    },
    footer = {
      "  adn chaos replay adn-chaos/one-equivocator-1",
      "  adn chaos replay adn-chaos/one-equivocator-1 --check-only"
    })
public final class ReplayCommand extends ChaosCommand {
  private static final String IDENTICAL = "identical";

  @Parameters(paramLabel = "RUN", description = "The directory of a run, or its history file.")
  private Path path = Path.of("");

  @Option(
      names = "--check-only",
      description = "Check the history as it is on disk. Nothing runs, and nothing is written.")
  private boolean checkOnly;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty directory for the replay (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  @Override
  public Integer call() throws IOException {
    require(!checkOnly || out.isEmpty(), "--check-only writes nothing. Leave out --out.");
    StoredRun stored = StoredRun.at(path).complete();
    if (stored.hasJoined() && !checkOnly) {
      throw OperatorError.usage(
          "This run joined a network of your own. Repeat it with: "
              + stored.result().path("replay").asText());
    }
    ChaosCatalog catalog = catalog();
    Mode mode = stored.mode();
    Scenario scenario = stored.scenario(catalog, checkOnly ? Set.of() : Set.of(mode));
    if (stored.needsJars(catalog)) {
      say("warning: " + stored.jarHint());
    }
    return checkOnly
        ? check(stored, scenario, mode, catalog)
        : replay(stored, scenario, mode, catalog);
  }

  private int check(StoredRun stored, Scenario scenario, Mode mode, ChaosCatalog catalog) {
    Result result;
    try (RunProgress progress = new RunProgress(progressLine())) {
      progress.busy("Checking the history");
      result =
          stored.hasJoined()
              ? JoinPlan.check(scenario, stored.history(), catalog)
              : ScenarioRunner.of(catalog).check(scenario, stored.history());
    }
    RunDirectory directory = stored.directory();
    ObjectNode json =
        new Outcome(
                scenario, mode, result, Optional.of(directory), directory.replay(catalog.jars()))
            .json()
            .putNull(IDENTICAL);
    List<String> lines = new ArrayList<>(ResultText.lines(json));
    String before = stored.result().path("verdict").asText(result.verdict().label());
    lines.add("");
    lines.add(
        before.equals(result.verdict().label())
            ? ResultText.nextStep(json)
            : "The run and its report said "
                + before
                + ", so the history, the scenario or the checker has changed since.");
    print(lines, json);
    return Outcome.exitCode(result.verdict());
  }

  private int replay(StoredRun stored, Scenario scenario, Mode mode, ChaosCatalog catalog)
      throws IOException {
    RunDirectory directory = RunDirectory.create(out, scenario.name());
    try (Interruption interruption = new Interruption();
        RunProgress progress = new RunProgress(progressLine())) {
      progress.begin(scenario);
      Outcome run =
          new ScenarioRunner(catalog, progress, interruption, progress.before(this::say))
              .run(scenario, mode, directory);
      progress.erase();
      ObjectNode json = run.json().putNull(IDENTICAL);
      boolean differs =
          mode != Mode.REAL && Files.mismatch(stored.history(), directory.history()) >= 0;
      if (mode != Mode.REAL) {
        json.put(IDENTICAL, !differs);
      }
      List<String> lines = new ArrayList<>(ResultText.lines(json));
      lines.addAll(List.of("", comparison(mode, differs)));
      lines.add(
          differs
              ? "Next: judge the earlier history with --check-only, or compare the two files."
              : ResultText.nextStep(json));
      print(lines, json);
      return differs && run.verdict() == Verdict.VALID
          ? ExitCode.CANNOT_TELL
          : Outcome.exitCode(run.verdict());
    }
  }

  private static String comparison(Mode mode, boolean differs) {
    if (mode == Mode.REAL) {
      return "Real processes repeat the scenario, but not its timing, so the history is another.";
    }
    return differs
        ? "The history DIFFERS from the earlier one. The files, your jars or adn have changed."
        : "The history is identical to the earlier one, byte for byte.";
  }
}
