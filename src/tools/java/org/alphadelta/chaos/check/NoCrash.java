package org.alphadelta.chaos.check;

import org.alphadelta.chaos.history.Event;

/** Reports the stops of honest nodes that no fault explains. */
final class NoCrash extends NamedProperty {
  NoCrash() {
    super(
        "no-crash", "No honest node stops, unless a fault has killed it or has affected its disk.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.NodeStarted(String node) && run.isHonest(node)) {
      findings.checked();
    } else if (event instanceof Event.NodeStopped(String node, Event.StopCause cause, String detail)
        && cause == Event.StopCause.CRASHED
        && run.isHonest(node)
        && !run.isDamaged(node)) {
      findings.violation(node + " crashed: " + FindingPhrases.clause(detail) + ".", node);
    }
  }
}
