package org.alphadelta.chaos.check;

import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;

/** Reports the stops of honest nodes that no fault explains. */
final class NoCrash extends NamedProperty {
  NoCrash() {
    super(
        "no-crash",
        "No honest node stops, unless a fault has killed it or has affected its disk. A node that stays on chains that an upgrade has left to liars may make a safety stop.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.NodeStarted(String node) when run.isHonest(node) -> findings.checked();
      case Event.NodeStopped(String node, Event.StopCause cause, String detail)
          when cause == Event.StopCause.CRASHED
              && run.isHonest(node)
              && !run.isDamaged(node)
              && !isRequired(node, detail, run) ->
          findings.violation(node + " crashed: " + FindingPhrases.clause(detail) + ".", node);
      default -> {}
    }
  }

  private static boolean isRequired(String node, String detail, RunFacts run) {
    return detail.startsWith("exit code " + ExitCode.SAFETY_STOP + ":")
        && run.life()
            .isAbandoned(ChainName.of(run.life().place(node), ChainKind.ALPHA), Long.MAX_VALUE);
  }
}
