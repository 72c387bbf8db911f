package org.alphadelta.chaos.cli;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Scenario;

/** Generates docs/reference/chaos-catalogue.md. */
public final class CataloguePage {
  private final StringBuilder page =
      new StringBuilder(
          """
          # Chaos catalogue

          This page lists everything that a scenario can name. It is generated from the code. `adn chaos list` prints the same names,
          and `adn chaos show NAME` gives lines to paste. [Chaos scenarios](chaos-scenarios.md) explains the file format and the keys that all rules have.

          "Runs on" is `sim` for whole simulated nodes, `engine` for the engine simulator, and `real` for real processes.
          """);

  private CataloguePage() {}

  public static String text() {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    Catalog names = catalog.names();
    CataloguePage page = new CataloguePage();
    page.scenarios(catalog);
    page.rules(
        "Behaviours",
        """
        A behaviour goes under `byzantine.NODE`. It may need an `upgrade` or a `joiner` in the scenario, or a node that is a
        `member` of the committee, a `governor`, or casts a `yes-vote`.""",
        names.of(Category.BEHAVIOUR));
    page.rules("Network faults", "These go under `faults`.", names.of(Category.NETWORK_FAULT));
    page.rules("Host faults", "These go under `faults`.", names.of(Category.HOST_FAULT));
    page.rules("Operations", "These go under `life`.", names.of(Category.OPERATION));
    page.properties("Properties", "Every run checks these.", names.of(Category.ALWAYS));
    page.properties(
        "Situations",
        "A run is unknown if it does not reach a situation that `expect.sometimes` names.",
        names.of(Category.SOMETIMES));
    return page.page.toString();
  }

  private void scenarios(ChaosCatalog catalog) {
    section("Shipped scenarios", "Run one with `adn chaos run NAME`.", "runs on", "about");
    for (String name : ScenarioSource.SHIPPED) {
      Scenario scenario = catalog.read(ScenarioSource.shipped(name), Set.of());
      row(name, modes(catalog.modes(scenario)), scenario.about());
    }
  }

  /** Parameters that all entries share are described once, above the table. */
  private void rules(String title, String introduction, List<CatalogEntry> entries) {
    List<Parameter> shared =
        entries.getFirst().parameters().stream()
            .filter(one -> entries.stream().allMatch(entry -> entry.parameters().contains(one)))
            .toList();
    String common =
        shared.isEmpty() ? "" : " All of them have these parameters:\n\n- " + join(shared, "\n- ");
    section(
        title, introduction + common, "runs on", "what happens", "what must hold", "parameters");
    for (CatalogEntry entry : entries) {
      String needs =
          entry.needs().isEmpty() ? "" : " Needs: " + String.join(", ", Entries.needs(entry)) + ".";
      row(
          entry.name(),
          modes(entry.runsOn()),
          entry.description() + needs,
          entry.mustHold(),
          join(entry.parameters().stream().filter(one -> !shared.contains(one)).toList(), " "));
    }
  }

  private void properties(String title, String introduction, List<CatalogEntry> entries) {
    section(title, introduction, "meaning");
    entries.forEach(entry -> row(entry.name(), entry.description()));
  }

  private static String join(List<Parameter> parameters, String separator) {
    return parameters.stream()
        .map(parameter -> "`" + parameter.name() + "`: " + Entries.describe(parameter))
        .collect(Collectors.joining(separator));
  }

  private static String modes(Set<Mode> modes) {
    return String.join(", ", Entries.labels(modes));
  }

  private void section(String title, String introduction, String... columns) {
    page.append("\n## " + title + "\n\n" + introduction + "\n\n")
        .append("| name | " + String.join(" | ", columns) + " |\n")
        .append("|---".repeat(columns.length + 1) + "|\n");
  }

  private void row(String name, String... cells) {
    page.append("| `" + name + "` | " + String.join(" | ", cells) + " |\n");
  }
}
