package org.alphadelta.chaos.check.node;

import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;

/** Judges what attackers have seen of the honest nodes' deadlines and budgets. */
public final class DefencesHold extends NamedProperty {
  private static final long MINUTE_MILLIS = 60_000;

  public DefencesHold() {
    super(
        Kind.EXPECTATION,
        "defences-hold",
        "An attacked honest node closes abusive connections, answers new peers during a flood, refuses huge downloads, and keeps the evidence of a double attestation.");
  }

  @Override
  public boolean toleratesGaps() {
    return true;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.DefenceTested(String rule, String node, boolean held, String detail)
        && run.isHonest(node)
        && (!detail.startsWith(Event.DefenceTested.UNANSWERED)
            || hasRunLongEnoughToAnswer(node, run))) {
      findings.checked();
      // A node that is killed or frozen cannot keep a deadline.
      if (!held && !run.faults().hasFaultHitMachine(node)) {
        findings.violation(
            node
                + " did not withstand "
                + rule
                + ": it "
                + FindingPhrases.withoutFinalPeriod(detail)
                + ".",
            node);
      }
    }
  }

  /** A flood also aims at machines that a scenario has stopped, or has yet to start. */
  private static boolean hasRunLongEnoughToAnswer(String node, RunFacts run) {
    return run.millisSinceReady(node) >= MINUTE_MILLIS;
  }
}
