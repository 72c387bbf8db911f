package org.alphadelta.chaos.check.payments;

import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;

/**
 * Judges the answers to transfers that {@link TrueAnswers} cannot see, because they do not decode.
 */
public final class MalformedRefused extends NamedProperty.GapTolerant {
  public MalformedRefused() {
    super(
        "malformed-refused",
        "An honest node accepts no transfer that breaks a limit of the format.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.MalformedAnswered(String node, String flaw, Reply reply)
        && run.isHonest(node)) {
      findings.checked();
      if (reply == Reply.ACCEPTED) {
        findings.violation(node + " accepted a malformed transfer (" + flaw + ").", node);
      }
    }
  }
}
