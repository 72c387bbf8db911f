package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.Quantities;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Base class of the commands that end with the smallest failing scenario and its report. */
abstract class SearchCommand extends ChaosCommand {
  /** Reads a time above 0, such as "90s" or "10m". */
  static final class TimeLimit implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration time = TimeInput.parseDuration(text);
      if (time.isZero()) {
        throw new CommandLine.TypeConversionException("'" + text + "' is not a time above 0");
      }
      return time;
    }
  }

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "New or empty directory for the smallest scenario and its report (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--on",
      paramLabel = "sim|engine|real",
      description =
          "Whole nodes in the simulator, only their consensus engines, or real processes (default: sim, or engine for a scenario that only it can run).")
  private Optional<Mode> on = Optional.empty();

  @Mixin private final DetailsOption details = new DetailsOption();

  final Optional<Mode> requestedMode() {
    return on;
  }

  /** Creates the directory for the results. */
  final RunDirectory createRunDirectory(String name) throws IOException {
    return RunDirectory.create(out, name);
  }

  static int defaultShrinkRuns(Mode mode) {
    return mode == Mode.ENGINE ? Shrinker.ENGINE_RUNS : Shrinker.NODE_RUNS;
  }

  /**
   * Shrinks a failure, and returns the result of its smallest form. A simulated one runs once more,
   * to leave its report.
   */
  final ObjectNode shrinkAndRecord(
      Failure found,
      ChaosCatalog catalog,
      Mode mode,
      Runner runner,
      RunDirectory directory,
      int budget,
      BooleanSupplier cancelled,
      RunProgress progress)
      throws IOException {
    Files.writeString(
        directory.path().resolve("unshrunk.conf"), ScenarioWriter.write(found.scenario()));
    Failure smallest =
        budget == 0 || cancelled.getAsBoolean()
            ? found
            : shrink(found, runner, budget, cancelled, progress);
    progress.setActivityText(() -> "Recording the smallest scenario");
    String text = ScenarioWriter.write(smallest.scenario());
    Path file = Files.writeString(directory.smallest(), text);
    Outcome outcome =
        mode == Mode.REAL
            ? new Outcome(
                smallest.scenario(),
                mode,
                smallest.result(),
                Optional.of(directory),
                ShellLine.chaos(List.of("run", file.toString(), "--on", "real"), catalog.given()))
            : new ScenarioRunner(
                    catalog,
                    progress.startShowingRun(
                        "seed " + smallest.scenario().seed(), smallest.scenario()),
                    () -> false,
                    note -> {})
                .run(smallest.scenario(), mode, directory);
    return outcome.toJson().put("smallest_text", text);
  }

  private static Failure shrink(
      Failure found, Runner runner, int budget, BooleanSupplier cancelled, RunProgress progress) {
    progress.printNote(
        "Shrinking "
            + describeSize(found.scenario())
            + ". Ctrl-C keeps the smallest scenario so far.");
    Shrinker.Shrunk shrunk =
        Shrinker.shrink(found, progress.wrapWithProgress("Shrinking", runner), budget, cancelled);
    String cut = " The search was cut short, so 'adn chaos shrink' may get further.";
    progress.printNote(
        "Shrunk to %s in %s runs.%s"
            .formatted(
                describeSize(shrunk.smallest().scenario()),
                shrunk.runs(),
                shrunk.complete() ? "" : cut));
    return shrunk.smallest();
  }

  private static String describeSize(Scenario scenario) {
    return Quantities.formatCount(scenario.rules().size(), "rule")
        + ", "
        + Quantities.formatCount(scenario.network().members().size(), "validator")
        + " and "
        + (scenario.hasOperations()
            ? Quantities.formatCount(scenario.operations().size(), "operation")
            : Quantities.formatCount(scenario.end().height(), "height"));
  }

  /** Returns the text for the JSON of {@link #shrinkAndRecord}. */
  final List<String> formatResult(ObjectNode run) {
    List<String> lines = new ArrayList<>(ResultText.lines(run, details.isOn()));
    lines.addAll(List.of("", "The smallest failing scenario"));
    run.path("smallest_text").asString("").lines().forEach(line -> lines.add("  " + line));
    lines.addAll(List.of("", ResultText.nextStep(run)));
    return lines;
  }
}
