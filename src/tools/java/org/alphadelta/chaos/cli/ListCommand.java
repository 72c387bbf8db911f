package org.alphadelta.chaos.cli;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.NearestKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code adn chaos list}: prints the catalogue and the shipped scenarios. */
@Command(
    name = "list",
    description =
        "List the behaviours, faults, operations and properties, and the shipped scenarios.",
    footer = {
      "  adn chaos list scenarios",
      "  adn chaos list behaviours --with MyAttack.java -o json"
    })
public final class ListCommand extends ChaosCommand {
  private static final List<String> KINDS =
      List.of("behaviours", "faults", "operations", "workloads", "properties", "scenarios");

  /** One table of the text output. The shipped scenarios have no category. */
  private record Section(String kind, String title, Optional<Category> category) {
    Section(String kind, String title, Category category) {
      this(kind, title, Optional.of(category));
    }
  }

  private static final List<Section> SECTIONS =
      List.of(
          new Section("behaviours", "Behaviours, for 'byzantine.NODE'", Category.BEHAVIOUR),
          new Section("faults", "Network faults, for 'faults'", Category.NETWORK_FAULT),
          new Section("faults", "Host faults, for 'faults'", Category.HOST_FAULT),
          new Section("operations", "Operations, for 'operations'", Category.OPERATION),
          new Section("workloads", "Workloads, for 'load.workload'", Category.WORKLOAD),
          new Section("properties", "Properties that every run checks", Category.ALWAYS),
          new Section("properties", "Situations, for 'expect.sometimes'", Category.SOMETIMES),
          new Section("scenarios", "Scenarios, for 'adn chaos run NAME'", Optional.empty()));

  @Parameters(
      paramLabel = "KIND",
      arity = "0..1",
      description =
          "behaviours, faults, operations, workloads, properties or scenarios (default: all of them).")
  private Optional<String> kind = Optional.empty();

  @Override
  public Integer call() {
    List<String> kinds = kind.map(ListCommand::parseKind).map(List::of).orElse(KINDS);
    ChaosCatalog catalog = catalog();
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    List<String> lines = new ArrayList<>();
    for (Section section : SECTIONS) {
      if (kinds.contains(section.kind())) {
        List<JsonNode> entries = entries(section, catalog);
        all.addAll(entries);
        lines.add(section.title());
        lines.addAll(formatRows(entries));
        lines.add("");
      }
    }
    lines.add("Next: 'adn chaos show NAME' explains an entry, and gives the lines to paste.");
    print(lines, all);
    return ExitCode.DONE;
  }

  private static String parseKind(String typed) {
    if (!KINDS.contains(typed)) {
      throw OperatorError.usage(
          "'%s' is not one of %s. Did you mean '%s'?"
              .formatted(
                  typed, String.join(", ", KINDS), NearestKey.of(typed, KINDS).orElseThrow()));
    }
    return typed;
  }

  private static List<JsonNode> entries(Section section, ChaosCatalog catalog) {
    if (section.category().isPresent()) {
      Catalog names = catalog.names();
      return names.of(section.category().get()).stream().<JsonNode>map(Entries::toJson).toList();
    }
    return ScenarioSource.SHIPPED.stream()
        .map(name -> catalog.read(ScenarioSource.shipped(name), Set.of()))
        .<JsonNode>map(scenario -> Entries.toJson(scenario, catalog.supportedModes(scenario)))
        .toList();
  }

  private static List<String> formatRows(List<JsonNode> entries) {
    Table table = new Table();
    for (JsonNode entry : entries) {
      List<String> modes = Streams.stream(entry.path("runs_on")).map(JsonNode::asString).toList();
      table.row(
          "",
          entry.path("name").asString(""),
          String.join(" ", modes),
          entry.path("description").asString(""));
    }
    return table.lines();
  }
}
