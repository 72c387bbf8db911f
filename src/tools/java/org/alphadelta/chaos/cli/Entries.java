package org.alphadelta.chaos.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Scenario;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes catalogue entries and scenarios for {@code list}, {@code show} and the documents. */
final class Entries {
  private Entries() {}

  static ObjectNode toJson(CatalogEntry entry) {
    ObjectNode json = toJson(entry.name(), entry.description(), entry.runsOn());
    json.put("category", entry.category().label());
    if (!entry.mustHold().isEmpty()) {
      json.put("must_hold", entry.mustHold());
    }
    needs(entry).forEach(json.putArray("needs")::add);
    ArrayNode parameters = json.putArray("parameters");
    for (Parameter parameter : entry.parameters()) {
      ObjectNode one =
          parameters
              .addObject()
              .put("name", parameter.name())
              .put("type", parameter.type().label())
              .put("required", parameter.required())
              .put("description", parameter.description());
      parameter.choices().forEach(one.putArray("choices")::add);
    }
    ObjectNode kinds = json.putObject("kinds");
    entry.kinds().forEach(kind -> kinds.put(kind.name(), describe(kind)));
    return json.put("example", String.join("\n", exampleScenario(entry)));
  }

  static ObjectNode toJson(Scenario scenario, Set<Mode> modes) {
    return toJson(scenario.name(), scenario.about(), modes).put("category", "scenario");
  }

  private static ObjectNode toJson(String name, String description, Set<Mode> modes) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", name).put("description", description);
    labels(modes).forEach(json.putArray("runs_on")::add);
    json.putNull("category").putNull("must_hold").putArray("needs");
    json.putArray("parameters");
    json.putObject("kinds");
    return json.putNull("example");
  }

  static List<String> labels(Set<Mode> modes) {
    return Arrays.stream(Mode.values()).filter(modes::contains).map(Mode::label).toList();
  }

  static List<String> needs(CatalogEntry entry) {
    return Arrays.stream(Need.values()).filter(entry.needs()::contains).map(Need::label).toList();
  }

  static String describeModes(Set<Mode> modes) {
    if (modes.contains(Mode.SIM) || modes.contains(Mode.ENGINE)) {
      return (modes.contains(Mode.SIM) ? "in the simulator" : "in the engine simulator")
          + (modes.contains(Mode.REAL) ? " and on real processes" : " only");
    }
    return modes.isEmpty() ? "in no scenario" : "on real processes only";
  }

  /** Returns the lines of the shortest scenario that uses an entry. */
  static List<String> exampleScenario(CatalogEntry entry) {
    List<String> lines = new ArrayList<>();
    if (entry.needs().contains(Need.UPGRADE)) {
      lines.add("operations = [{ does = upgrade }]");
    }
    if (entry.needs().contains(Need.OLD_KEY)
        || entry.needs().contains(Need.ROTATION)
        || entry.name().equals("committee-changed")) {
      lines.add("operations = [{ does = rotate, node = v4 }]");
    }
    if (entry.needs().contains(Need.SENTRIES)) {
      lines.add("network { relays = false, sentries.v1 = [s1, s2] }");
    }
    boolean cutsCommand = entry.name().equals(HostFault.COMMAND_POWER_LOSS.label());
    if (cutsCommand) {
      lines.add("operations = [{ does = backup, node = v3 }]");
    } else if (entry.needs().contains(Need.OPERATIONS)) {
      lines.add("operations = [{ does = rotate, node = v1 }]");
    }
    if (entry.needs().contains(Need.CLUSTER)) {
      lines.addAll(List.of("network.clustered = [v3]", "operations = [{ does = wait }]"));
    }
    if (entry.needs().contains(Need.JOINER)) {
      lines.add("joiners = [j1]");
    }
    StringBuilder rule = new StringBuilder("[{ does = " + entry.name());
    entry.parameters().stream()
        .filter(Parameter::required)
        .forEach(
            parameter -> rule.append(", " + parameter.name() + " = " + exampleValue(parameter)));
    lines.addAll(
        switch (entry.category()) {
          case OPERATION -> exampleScenario(entry, rule.substring(1) + " }");
          case BEHAVIOUR -> List.of("byzantine.v4 = " + rule + " }]");
          case NETWORK_FAULT, HOST_FAULT ->
              List.of("faults = " + rule + (cutsCommand ? " }]" : ", at.height = 5, for = 3s }]"));
          case WORKLOAD -> List.of("load.workload = " + entry.name());
          case SOMETIMES -> List.of("expect.sometimes = [" + entry.name() + "]");
          case ALWAYS -> List.<String>of();
        });
    return lines;
  }

  /** Returns a scenario in which an operation can run. */
  private static List<String> exampleScenario(CatalogEntry entry, String operation) {
    String before =
        switch (entry.name()) {
          case "activate" -> "{ does = propose }, ";
          case "follow" -> "{ does = upgrade, no = [v3], kept = [v3] }, ";
          case "drop-chains" -> "{ does = upgrade }, ";
          case "restore" -> "{ does = backup, node = v3 }, ";
          case "lag" -> "{ does = join, node = v3 }, ";
          case "settle" -> "{ does = pay, node = v3 }, ";
          case "roll-back" -> "{ does = update, node = v3 }, ";
          case "start" -> "{ does = stop, node = v3 }, ";
          default -> "";
        };
    boolean settles = OperationCall.UNTIL_SETTLE.contains(entry.name());
    String operations =
        "operations = [" + before + operation + (settles ? ", { does = settle }]" : "]");
    return switch (entry.name()) {
      case "lose-signer", "hijack" -> List.of("network.remote-signers = [v3]", operations);
      case "lag" -> List.of("network.governors = 2", operations);
      case "update", "roll-back" ->
          List.of("network.releases.old { installation = \"/opt/adn\", nodes = [v3] }", operations);
      case "fail-over", "lose-etcd" -> List.of("network.clustered = [v3]", operations);
      case "set-parameters" ->
          List.of("operations = [{ does = set-parameters, transfer-fee = 5 }]");
      case "restart" ->
          List.of("operations = [{ does = restart, lost = [v3, v4], founders = [n1, n2] }]");
      case "role" -> List.of("network { governors = 2, validators = 2 }", operations);
      default -> List.of(operations);
    };
  }

  private static String exampleValue(Parameter parameter) {
    return switch (parameter.type()) {
      case NODE -> "v3";
      case NODES -> "[v3]";
      case SIDES -> "[[v1, v2], [v3, v4]]";
      case WORD, WORDS -> parameter.choices().stream().findFirst().orElse("word");
      case NUMBER -> "1";
      case SIZE -> "64KiB";
      case DURATION, OFFSET -> "1s";
      case FLAG -> "true";
    };
  }

  static String describe(CatalogEntry.Kind kind) {
    return "%s It works %s%s."
        .formatted(
            kind.description(),
            describeModes(kind.runsOn()),
            kind.needs().contains(Need.MEMBER) ? ", and needs a validator" : "");
  }

  /** Returns a parameter's description with its type, its choices and whether it is required. */
  static String describe(Parameter parameter) {
    return parameter.description()
        + (parameter.choices().isEmpty()
            ? ""
            : " The choices are " + String.join(", ", parameter.choices()) + ".")
        + (parameter.required() ? " Required." : "");
  }
}
