package org.alphadelta.chaos.check.node;

import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.ExitCode;

/**
 * Reports the failures that leave a node's process running, so that {@link NoCrash} misses them.
 */
public final class NoHiddenFailure extends NamedProperty {
  public NoHiddenFailure() {
    super(
        "no-hidden-failure",
        "A simulated network can be founded, each honest founder opens its chains, and no thread of an honest node ends with an exception in a simulated scenario with operations. No archive makes a safety stop, unless a fault has damaged its disk.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.NodeStarted(String node) when run.isHonest(node) && !run.isEngineOnly() ->
          findings.checked();
      case Event.SetUpFailed(String complaint) ->
          findings.violation(
              "The network could not be founded: "
                  + FindingPhrases.withoutFinalPeriod(complaint)
                  + ".");
      case Event.StartTimedOut(String node, String log) when run.isHonest(node) ->
          findings.violation(
              node
                  + " opened no chain after its start: "
                  + FindingPhrases.withoutFinalPeriod(log)
                  + ".",
              node);
      case Event.ThreadFailed(String node, String line) when run.isHonest(node) ->
          findings.violation(
              node + " logged " + FindingPhrases.withoutFinalPeriod(line) + ".", node);
      case Event.ArchiveExited(String node, int exitCode)
          when exitCode == ExitCode.SAFETY_STOP && !run.operations().isFaulty(node) ->
          findings.violation("The archive of " + node + " made a safety stop.", node);
      default -> {}
    }
  }
}
