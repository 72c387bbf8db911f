package org.alphadelta.chaos.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.TimeInput;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Base class of the commands that end with the smallest failing scenario and its report. */
abstract class SearchCommand extends ChaosCommand {
  /** Reads a time above 0, such as "90s" or "10m". */
  static final class TimeLimit implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration time = TimeInput.ofOption(text);
      if (time.isZero()) {
        throw new CommandLine.TypeConversionException("'" + text + "' is not a time above 0");
      }
      return time;
    }
  }

  /** Reads a time that may also be 0. */
  static final class Budget implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return text.matches("0[smh]?") ? Duration.ZERO : new TimeLimit().convert(text);
    }
  }

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "New or empty directory for the smallest scenario and its report (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  /** Returns {@code --out}, or else a new directory with this name and a number. */
  final Path out(String name) throws IOException {
    return out.isPresent() ? out.get() : RunDirectory.createNumbered(name).path();
  }

  /** Refuses an unusable {@code --out} now, rather than after a long search. */
  final void checkOut() throws IOException {
    if (out.isPresent()) {
      RunDirectory.create(out.get());
    }
  }

  /** Shrinks a failure, and writes a run of the result. Returns that run's JSON, with more keys. */
  final ObjectNode shrinkAndRecord(Failure found, ChaosCatalog catalog, BooleanSupplier timeUp)
      throws IOException {
    say("Shrinking " + size(found.scenario()) + ". Ctrl-C keeps the smallest scenario so far.");
    Shrinker.Shrunk shrunk;
    try (ProgressLine progress = progressLine()) {
      progress.busy("Shrinking");
      shrunk = Shrinker.shrink(found, catalog.engine(), timeUp);
    }
    Scenario smallest = shrunk.smallest().scenario();
    String cut = " The search was cut short, so 'adn chaos shrink' may get further.";
    say(
        "Shrunk to %s in %s runs.%s"
            .formatted(size(smallest), shrunk.runs(), shrunk.complete() ? "" : cut));
    RunDirectory directory = RunDirectory.create(out(smallest.name()));
    String text = ScenarioWriter.write(smallest);
    Files.writeString(directory.smallest(), text);
    Files.writeString(
        directory.path().resolve("unshrunk.conf"), ScenarioWriter.write(found.scenario()));
    return ScenarioRunner.of(catalog)
        .run(smallest, Mode.ENGINE, directory)
        .json()
        .put("smallest_text", text);
  }

  private static String size(Scenario scenario) {
    return scenario.rules().size()
        + (scenario.rules().size() == 1 ? " rule, " : " rules, ")
        + scenario.network().members().size()
        + " validators and "
        + scenario.end().height()
        + (scenario.end().height() == 1 ? " height" : " heights");
  }

  /** Returns the text for the JSON of {@link #shrinkAndRecord}. */
  static List<String> lines(ObjectNode run) {
    List<String> lines = new ArrayList<>(ResultText.lines(run));
    lines.addAll(List.of("", "The smallest failing scenario"));
    run.path("smallest_text").asText().lines().forEach(line -> lines.add("  " + line));
    lines.addAll(List.of("", ResultText.nextStep(run)));
    return lines;
  }
}
