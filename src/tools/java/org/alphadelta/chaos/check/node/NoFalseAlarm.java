package org.alphadelta.chaos.check.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;

/**
 * Follows the critical conditions of the honest nodes through the calm period after the operations.
 */
public final class NoFalseAlarm extends NamedProperty {
  /** For each node, its critical conditions with the times of their first reports. */
  private final Map<String, Map<String, Long>> sinceMillis = new TreeMap<>();

  public NoFalseAlarm() {
    super(
        Kind.LIVENESS,
        "no-false-alarm",
        "Once the operations and faults of a scenario are over, no honest node keeps a critical condition while its chains have an honest quorum. Evidence against a Byzantine node may stay, and so may left-behind, which only an operator ends.");
  }

  /** Returns whether a condition with this code must end when the faults have ended. */
  public static boolean mustClearAfterFaults(String code, Scenario scenario) {
    return Labeled.of(ConditionCode.class, code)
        .filter(one -> one.severity() == Severity.CRITICAL)
        .filter(one -> one != ConditionCode.EVIDENCE_FOUND || scenario.byzantine().isEmpty())
        .filter(one -> one != ConditionCode.LEFT_BEHIND)
        .isPresent();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.NodeStopped e -> sinceMillis.remove(e.node());
      case Event.HealthReported e
          when run.scenario().hasOperations() && run.liveness().owesProgress(e.node()) -> {
        findings.checked();
        Map<String, Long> since = sinceMillis.computeIfAbsent(e.node(), first -> new TreeMap<>());
        since.keySet().retainAll(e.conditions());
        e.conditions().stream()
            .filter(code -> mustClearAfterFaults(code, run.scenario()))
            .forEach(code -> since.putIfAbsent(code, run.millis()));
      }
      default -> {}
    }
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    List<Debt> debts = new ArrayList<>();
    sinceMillis.forEach(
        (node, codes) ->
            codes.forEach(
                (code, since) ->
                    debts.add(new Debt(node, since, "kept the critical condition " + code))));
    return debts;
  }
}
