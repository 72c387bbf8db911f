package org.alphadelta.chaos.check;

import java.util.List;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Scenario;

/** Compares the links that a private validator lists with the sentries of the scenario. */
final class LinksPrivate extends NamedProperty.GapTolerant {
  LinksPrivate() {
    super(
        "links-private",
        "After each operation, an honest validator behind sentries has direct links only to them.");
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
