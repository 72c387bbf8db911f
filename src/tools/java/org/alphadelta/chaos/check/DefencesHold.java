package org.alphadelta.chaos.check;

import org.alphadelta.chaos.history.Event;

/** Reports what only an attacker can see, such as a connection that outlives its deadline. */
final class DefencesHold extends NamedProperty {
  DefencesHold() {
    super(
        "defences-hold",
        "Honest nodes enforce their deadlines and limits against an attacker that tests them.");
  }

  @Override
  public boolean toleratesGaps() {
    return true;
  }

  @Override
  public void onEvent(Event event, RunFacts run, Findings findings) {
    if (event instanceof Event.DefenceTested test && run.isHonest(test.node())) {
      findings.checked();
      if (!test.held()) {
        findings.violation(
            test.node()
                + " did not withstand "
                + test.rule()
                + ": it "
                + Words.clause(test.detail())
                + ".",
            test.node());
      }
    }
  }
}
