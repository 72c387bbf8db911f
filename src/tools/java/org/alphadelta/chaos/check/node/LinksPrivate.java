package org.alphadelta.chaos.check.node;

import java.util.List;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Scenario;

/** Compares the links that a private validator lists with the sentries of the scenario. */
public final class LinksPrivate extends NamedProperty.GapTolerant {
  public LinksPrivate() {
    super(
        "links-private",
        "After each operation, an honest validator behind sentries has direct links only to them and to its own machines.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.LinksListed(String node, List<String> peers) && run.isHonest(node)) {
      findings.checked();
      Scenario scenario = run.scenario();
      List<String> sentries =
          scenario.deployment().sentries().getOrDefault(scenario.nodeOf(node), List.of());
      for (String peer : peers) {
        if (!sentries.contains(peer)) {
          findings.violation(
              node + " had a direct link to " + peer + ", which is not its sentry.", node);
        }
      }
    }
  }
}
