package org.alphadelta.chaos.nodes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;

/**
 * Finds the steps of a join or an upgrade that only a retry timer brings about. A step is slow if
 * it was taken at least twice, and never in time. Only operations without recent lies or faults
 * count, in a simulated network with default settings and direct links.
 */
final class StepTimes {
  /** A step lasts from one log code to another. */
  private record Step(String from, String to, long limitMillis) {}

  private static final List<Step> STEPS =
      List.of(
          new Step("governance.proposal-recorded", "governance.parameters-fetched", 100),
          new Step("governance.parameters-pinned", "governance.genesis-rebuilt", 100),
          new Step("governance.proposal-approved", "upgrade.activated", 200),
          new Step("upgrade.activated", "upgrade.alpha-started", 500),
          new Step("upgrade.alpha-stable", "upgrade.delta-started", 500),
          new Step("genesis.fetching", "genesis.accepted", 5_000));

  /** The time in which nodes reconnect and catch up after a disturbed operation. */
  private static final long RECOVERY_MILLIS = 15_000;

  private static final Pattern OPERATION = Pattern.compile(MergedLog.PHASE + "Operation (\\d+):");
  private static final Set<Operation.Kind> TIMED =
      Set.of(
          Operation.Kind.UPGRADE,
          Operation.Kind.PROPOSE,
          Operation.Kind.ACTIVATE,
          Operation.Kind.JOIN,
          Operation.Kind.ADD,
          Operation.Kind.REPLACE);

  private StepTimes() {}

  static List<Event.Inspected> of(Scenario scenario, List<String> nodes, MergedLog log) {
    if (!scenario.deployment().settings().isEmpty()
        || !scenario.deployment().sentries().isEmpty()
        || !scenario.network().signers().distance().equals(Scenario.Signers.NONE.distance())) {
      return List.of();
    }
    return STEPS.stream().flatMap(step -> judge(step, scenario, nodes, log).stream()).toList();
  }

  private static Optional<Event.Inspected> judge(
      Step step, Scenario scenario, List<String> nodes, MergedLog log) {
    Map<String, Long> begun = new HashMap<>();
    List<Map.Entry<String, Long>> times = new ArrayList<>();
    int number = 0;
    long calmMillis = 0;
    for (MergedLog.Line line : log.lines()) {
      Matcher operation = OPERATION.matcher(line.text());
      if (operation.lookingAt()) {
        calmMillis = isDisturbed(scenario, number) ? line.millis() + RECOVERY_MILLIS : calmMillis;
        number = Integer.parseInt(operation.group(1));
        begun.clear();
      } else if (line.text().startsWith(step.from())
          && number > 0
          && line.millis() >= calmMillis
          && nodes.contains(line.source())
          && TIMED.contains(scenario.life().get(number - 1).kind())
          && !isDisturbed(scenario, number)) {
        begun.put(line.source(), line.millis());
      } else if (line.text().startsWith(step.to())) {
        Optional.ofNullable(begun.remove(line.source()))
            .ifPresent(since -> times.add(Map.entry(line.source(), line.millis() - since)));
      }
    }
    return times.stream()
        .min(Map.Entry.comparingByValue())
        .filter(any -> times.size() > 1)
        .map(
            best ->
                new Event.Inspected(
                    best.getKey(),
                    "steps.prompt",
                    best.getValue() <= step.limitMillis(),
                    "it took %s ms from %s to %s, and no node was faster; the limit is %s ms"
                        .formatted(best.getValue(), step.from(), step.to(), step.limitMillis())));
  }

  private static boolean isDisturbed(Scenario scenario, int number) {
    return scenario.rules().stream()
            .anyMatch(rule -> rule.during().orElse(Span.ALL).contains(number))
        || scenario.life().stream()
            .limit(number)
            .anyMatch(
                one ->
                    one.kind() == Operation.Kind.STOP
                        || one.kind() == Operation.Kind.LAG
                        || one.kind() == Operation.Kind.CUSTOM);
  }
}
