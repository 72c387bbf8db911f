package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.CheckSet;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code adn chaos check}: runs the scenarios of the {@link CheckSet}. */
@Command(
    name = "check",
    description = {
      "Test this build with a fixed set of short simulated scenarios and a search of consensus, in a few minutes.",
      "Only a scenario that is not valid keeps its files. Exits with 0 if all scenarios are valid, 3 if one is invalid, and 4 if one is unknown or could not run."
    },
    footer = {
      "  adn chaos check",
      "  adn chaos check --list",
      "  adn chaos check --fail-fast --out results -o json"
    })
public final class CheckCommand extends BatchCommand {
  @Parameters(
      paramLabel = "NAME|FILE",
      arity = "0..*",
      description =
          "Run only these scenarios of the set, or these scenario files (default: the whole set).")
  private List<String> names = new ArrayList<>();

  @Option(names = "--list", description = "List the scenarios, and run nothing.")
  private boolean list;

  @Override
  public Integer call() throws IOException {
    ChaosCatalog catalog = catalog();
    List<ScenarioSource> scenarios =
        names.isEmpty()
            ? CheckSet.all()
            : names.stream().distinct().map(CheckCommand::resolveScenario).toList();
    if (list) {
      printList(scenarios, catalog);
      return ExitCode.DONE;
    }
    return runBatch(
        catalog, CheckSet.jobs(catalog, scenarios), "check", /* keepsValidRuns= */ false);
  }

  private static ScenarioSource resolveScenario(String name) {
    return name.contains(".") || name.contains("/")
        ? ScenarioSource.find(name)
        : CheckSet.find(name);
  }

  private void printList(List<ScenarioSource> scenarios, ChaosCatalog catalog) {
    Table table = new Table().row("scenario", "time", "about");
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    for (ScenarioSource source : scenarios) {
      Scenario scenario = catalog.read(source, Set.of());

      table.row(scenario.name(), CheckSet.statedDurationSeconds(source) + " s", scenario.about());

      json.addObject()
          .put("name", scenario.name())
          .put("seconds", CheckSet.statedDurationSeconds(source))
          .put("about", scenario.about());
    }
    table
        .row("")
        .row(
            "Next: 'adn chaos show "
                + CheckSet.PREFIX
                + "NAME' prints a scenario, and 'adn chaos check NAME' runs it.");
    print(table.lines(), json);
  }
}
