package org.alphadelta.chaos.check.verdict;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Durations;

/** While the faults of one host have lasted long enough, its siblings must name it and no other. */
final class NamesHost extends NamedProperty {
  private final Observation.NamesHost expected;

  /** The victim of each fault that is on, by its rule. */
  private final Map<String, String> victims = new HashMap<>();

  private final Set<String> judgedRules = new HashSet<>();
  private long changedMillis;

  NamesHost(Observation.NamesHost expected) {
    super(
        Kind.EXPECTATION,
        "expected-naming/" + expected.node(),
        "Once a host of %s has had a fault for %s, the status of each other machine names exactly that host."
            .formatted(expected.node(), Durations.formatSeconds(expected.after().toMillis())));
    this.expected = expected;
  }

  private List<Rule> listFaults(RunFacts run) {
    return run.scenario().faults().stream()
        .filter(
            rule ->
                rule.node().map(run.scenario()::nodeOf).filter(expected.node()::equals).isPresent())
        .toList();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.RuleStarted started -> {
        for (Rule rule : listFaults(run)) {
          if (rule.id().equals(started.rule())) {
            victims.put(rule.id(), rule.node().orElseThrow());
            changedMillis = run.millis();
          }
        }
      }
      case Event.RuleEnded ended when victims.containsKey(ended.rule()) -> {
        victims.remove(ended.rule());
        changedMillis = run.millis();
      }
      case Event.ClusterReported report -> judge(report, run, findings);
      default -> {}
    }
  }

  private void judge(Event.ClusterReported report, RunFacts run, PropertyFindings findings) {
    List<String> struck = victims.values().stream().distinct().toList();
    if (struck.size() != 1
        || struck.contains(report.node())
        || !run.scenario().nodeOf(report.node()).equals(expected.node())
        || run.millis() - changedMillis < expected.after().toMillis()
        || run.stopCause().isPresent()) {
      return;
    }
    findings.checked();
    judgedRules.addAll(victims.keySet());
    if (!report.named().equals(struck)) {
      findings.violation(
          "The host of %s had a fault, but the status of %s named %s."
              .formatted(
                  struck.getFirst(),
                  report.node(),
                  report.named().isEmpty() ? "no host" : FindingPhrases.formatList(report.named())),
          report.node());
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (judgedRules.isEmpty() || judgedRules.size() < listFaults(run).size()) {
      findings.unknown(
          "Not every fault has lasted alone until a sibling's status was read. Give each a longer 'for'.",
          expected.node());
    }
  }
}
