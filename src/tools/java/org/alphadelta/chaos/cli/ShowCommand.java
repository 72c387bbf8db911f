package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.CheckSet;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn chaos show}: explains a catalogue entry, a scenario or the result of a run. */
@Command(
    name = "show",
    description =
        "Explain a behaviour, fault or property, check a scenario and say what it does, "
            + "or print the result of a run.",
    footer = {
      "  adn chaos show equivocate-votes",
      "  adn chaos show one-equivocator",
      "  adn chaos show my-scenario.conf",
      "  adn chaos show adn-chaos/one-equivocator-1"
    })
public final class ShowCommand extends ChaosCommand {
  @Parameters(
      paramLabel = "NAME|FILE|RUN",
      description = "A name from 'adn chaos list', a scenario file, or the directory of a run.")
  private String name = "";

  @Mixin private final DetailsOption details = new DetailsOption();

  @Override
  public Integer call() throws IOException {
    ChaosCatalog catalog = catalog();
    Path path = Path.of(name);
    Optional<CatalogEntry> entry = catalog.names().find(name);
    if (entry.isPresent()) {
      print(describeEntry(entry.get()), Entries.toJson(entry.get()));
    } else if (ScenarioSource.SHIPPED.contains(name)) {
      printScenario(ScenarioSource.shipped(name), catalog, true);
    } else if (name.startsWith(CheckSet.PREFIX) && !name.contains(".") && !Files.exists(path)) {
      printScenario(CheckSet.find(name), catalog, true);
    } else if (Files.isDirectory(path) || name.matches(".*(\\.jsonl|result\\.json|\\.html)")) {
      printRun(StoredRun.read(path));
    } else if (Files.exists(path) || name.contains("/") || name.contains(".")) {
      printScenario(ScenarioSource.file(path), catalog, false);
    } else {
      List<String> known = new ArrayList<>(ScenarioSource.SHIPPED);
      known.addAll(catalog.names().names(CatalogEntry.Category.values()));
      throw OperatorError.usage(
          "There is no entry, scenario, file or run '%s'. %s 'adn chaos list' shows all names."
              .formatted(name, ScenarioSource.adviseOnName(name, known)));
    }
    return ExitCode.DONE;
  }

  private static List<String> describeEntry(CatalogEntry entry) {
    List<String> lines = new ArrayList<>();
    lines.add(entry.name() + ": " + entry.description());
    if (!entry.mustHold().isEmpty()) {
      lines.add("What must hold: " + entry.mustHold());
    }
    if (entry.category() == CatalogEntry.Category.ALWAYS) {
      lines.add("Every run checks this property. A scenario need not name it.");
      return lines;
    }
    if (entry.kinds().isEmpty()) {
      lines.add("It works " + Entries.describeModes(entry.runsOn()) + ".");
    }
    if (!entry.needs().isEmpty()) {
      lines.add("It needs: " + String.join(", ", Entries.needs(entry)) + ".");
    }
    if (entry.category() != CatalogEntry.Category.SOMETIMES) {
      lines.addAll(List.of("", "Parameters"));
      for (Parameter parameter : entry.parameters()) {
        String type = parameter.type().label();
        lines.add("  " + parameter.name() + " (" + type + "): " + Entries.describe(parameter));
      }
      if (entry.category() != CatalogEntry.Category.OPERATION) {
        lines.add(
            "  Every rule accepts at, for, during, heights, rounds, chain, chance, name and through-calm.");
      }
    }
    if (!entry.kinds().isEmpty()) {
      lines.addAll(List.of("", "Kinds"));
      entry.kinds().forEach(kind -> lines.add("  " + kind.name() + ": " + Entries.describe(kind)));
    }

    lines.addAll(List.of("", "In a scenario file"));
    Entries.exampleScenario(entry).forEach(line -> lines.add("  " + line));
    return lines;
  }

  /** Prints a shipped scenario as a file to copy, and says of any scenario what its parts do. */
  private void printScenario(ScenarioSource source, ChaosCatalog catalog, boolean isShipped) {
    Scenario scenario = catalog.read(source, Set.of());
    Set<Mode> modes = catalog.supportedModes(scenario);
    if (modes.isEmpty()) {
      catalog.read(source, CatalogEntry.EVERYWHERE);
    }

    ObjectNode json = Entries.toJson(scenario, modes).put("text", source.text());

    List<String> run = new ArrayList<>(List.of("run", source.name()));
    run.addAll(
        modes.contains(Mode.SIM) || modes.contains(Mode.ENGINE)
            ? List.of()
            : List.of("--on", "real"));
    List<String> lines = new ArrayList<>();
    lines.add(source.name() + " has no errors. It runs " + Entries.describeModes(modes) + ".");
    List<String> explanation = ScenarioExplanation.of(scenario, catalog.names());
    lines.addAll(explanation);
    lines.addAll(List.of("", "Next: " + ShellLine.chaos(run, catalog.given())));
    print(isShipped ? source.text().lines().toList() : lines, json);
    if (isShipped && !wantsJson()) {
      explanation.forEach(this::say); // on stderr, so that a redirect copies only the file
    }
  }

  private void printRun(StoredRun run) {
    if (!run.result().has("verdict")) {
      throw OperatorError.usage(
          run.directory().result()
              + " is missing or damaged. If the run has a history, check it with 'adn chaos replay"
              + " --check-only'.");
    }
    print(BatchText.formatLines(run.result(), details.isOn()), run.result());
  }
}
