package org.alphadelta.chaos.scenario.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.core.condition.ConditionCode;

/** Reads the keys under {@code expect} that state an {@link Observation}. */
record ObservationReader(Cast cast, Set<Mode> modes) {
  static final List<String> KEYS =
      List.of(
          "reports",
          "never-reports",
          "journals",
          "never-journals",
          "misses-heights",
          "keeps-pace",
          "names-host",
          "stays-live");

  List<Observation> readAll(ScenarioKey expect) {
    List<Observation> all = new ArrayList<>();
    for (String key : KEYS) {
      ScenarioKey list = expect.get(key);
      if (list.isGiven() && modes.contains(Mode.ENGINE)) {
        list.reportProblem("'" + key + "' needs whole nodes. Use --on sim.");
      }
      list.elements().forEach(element -> read(key, element).ifPresent(all::add));
    }
    return all.stream().distinct().toList();
  }

  private Optional<Observation> read(String key, ScenarioKey element) {
    if (key.equals("stays-live")) {
      return readMachine(element).map(Observation.StaysLive::new);
    }
    if (key.equals("misses-heights")) {
      return readMachine(element).map(Observation.MissesHeights::new);
    }
    if (!element.isBlock()) {
      return element.reportWrongValue("a block such as { node = v1, ... }");
    }
    return switch (key) {
      case "reports" -> {
        ScenarioKey names =
            element.reportUnknownKeys(List.of("node", "condition", "names")).get("names");
        Optional<List<String>> named =
            names.isGiven()
                ? Optional.of(names.someOf("validator", cast.network().members()))
                : Optional.empty();
        yield combine(
            readNode(element),
            readStatusCondition(element),
            (node, code) -> new Observation.Reports(node, code, named));
      }
      case "never-reports" -> {
        element.reportUnknownKeys(List.of("node", "condition"));
        yield combine(
            readNode(element), readStatusCondition(element), Observation.NeverReports::new);
      }

      case "journals" -> readJournaled(element, Observation.Journals::new);
      case "never-journals" -> readJournaled(element, Observation.NeverJournals::new);
      case "names-host" ->
          combine(
              readValidator(element.reportUnknownKeys(List.of("node", "after"))),
              readDuration(element, "after"),
              Observation.NamesHost::new);
      default -> readPace(element.reportUnknownKeys(List.of("node", "within", "after")));
    };
  }

  private Optional<Observation> readJournaled(
      ScenarioKey element, BiFunction<String, String, Observation> create) {
    element.reportUnknownKeys(List.of("node", "condition"));
    return combine(readNode(element), readCondition(element).map(ConditionCode::label), create);
  }

  private Optional<Observation> readPace(ScenarioKey element) {
    if (!cast.deployment().relays()) {
      element.reportProblem("'keeps-pace' must see the votes. Remove 'network.relays'.");
    }
    Optional<Duration> after =
        element.get("after").isGiven() ? readDuration(element, "after") : Optional.empty();
    return combine(
        readValidator(element),
        readDuration(element, "within"),
        (node, within) -> new Observation.KeepsPace(node, within, after));
  }

  private Optional<String> readValidator(ScenarioKey element) {
    return childOrReportMissing(element, "node").oneOf("validator", cast.network().members());
  }

  private static Optional<Duration> readDuration(ScenarioKey element, String key) {
    return childOrReportMissing(element, key)
        .duration(Duration.ofMillis(1), ScenarioLimits.RUN_DURATION);
  }

  private Optional<String> readNode(ScenarioKey element) {
    return readMachine(childOrReportMissing(element, "node"));
  }

  private Optional<String> readMachine(ScenarioKey name) {
    return name.oneOf(
        "node",
        cast.nodes().stream()
            .flatMap(node -> cast.deployment().machinesOf(node, cast.network()).stream())
            .distinct()
            .toList());
  }

  private static Optional<ConditionCode> readCondition(ScenarioKey element) {
    return childOrReportMissing(element, "condition")
        .parseEnumChoice("condition", List.of(ConditionCode.values()));
  }

  private static Optional<String> readStatusCondition(ScenarioKey element) {
    Optional<ConditionCode> code = readCondition(element);
    if (code.isPresent() && !code.get().isShownInStatus()) {
      element.reportProblem(
          "No status has '" + code.get().label() + "'. Use 'journals' or 'never-journals'.");
    }
    return code.map(ConditionCode::label);
  }

  private static ScenarioKey childOrReportMissing(ScenarioKey element, String key) {
    if (!element.get(key).isGiven()) {
      element.reportProblem("Each element of '" + element.key() + "' needs '" + key + "'.");
    }
    return element.get(key);
  }

  private static <T> Optional<Observation> combine(
      Optional<String> node, Optional<T> value, BiFunction<String, T, Observation> create) {
    return node.flatMap(name -> value.map(given -> create.apply(name, given)));
  }
}
