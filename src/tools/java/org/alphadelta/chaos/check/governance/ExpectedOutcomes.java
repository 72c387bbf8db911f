package org.alphadelta.chaos.check.governance;

import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;

/**
 * Compares how each operation has ended with what the scenario expects. A difference makes the
 * verdict unknown: the scenario has not tested what its author meant it to. Whether a node is to
 * blame is a question for {@link OperationsSucceed}, which also reports every operation that has
 * failed.
 */
public final class ExpectedOutcomes extends NamedProperty {
  public ExpectedOutcomes() {
    super(
        Kind.EXPECTATION,
        "expected-outcomes",
        "Each operation of a scenario ends as the scenario expects, if it says so. Otherwise the scenario has tested something else, and the verdict is unknown.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.OperationEnded ended && ended.failure().isEmpty()) {
      OperationCall operation = run.scenario().operations().get(ended.number() - 1);
      if (!operation.expected().isEmpty()) {
        findings.checked();
        if (!operation.expected().contains(ended.outcome())) {
          findings.unknown(describeDifference(operation, ended));
        }
      }
    }
  }

  private static String describeDifference(OperationCall operation, Event.OperationEnded ended) {
    return "Operation %s (%s) was expected to end as %s, but it ended as %s%s."
        .formatted(
            ended.number(),
            operation.describe(),
            String.join(
                " or ", operation.expected().stream().map(OperationOutcome::label).toList()),
            ended.outcome().label(),
            ended.reason().isEmpty()
                ? ""
                : ": " + FindingPhrases.withoutFinalPeriod(ended.reason()));
  }
}
