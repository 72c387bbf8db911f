package org.alphadelta.chaos.check;

import java.util.List;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;

/** A rule that never acted has tested nothing. */
final class RulesFired extends NamedProperty {
  RulesFired() {
    super(
        "every-rule-fired",
        "Every behaviour and fault acts at least once. Otherwise the verdict is unknown.");
  }

  @Override
  public void atEnd(RunFacts run, Findings findings) {
    run.scenario().rules().forEach(rule -> findings.checked());
    List<Rule> idle = run.scenario().rules().stream().filter(rule -> run.fired(rule) == 0).toList();
    for (Rule rule : idle) {
      long first =
          Math.max(
              rule.window().heights().first(),
              rule.at().map(at -> at.height().orElse(0)).orElse(0L));
      long last = run.scenario().end().height();
      if (rule.window().counted() == ChainName.ALPHA && first > last) {
        findings.unknown(
            "The rule "
                + rule.id()
                + " never fired, because it starts at height "
                + first
                + " and the run ends at height "
                + last
                + "; start it earlier, or raise end.height.");
      }
    }
    if (!idle.isEmpty()) {
      findings.unknown(
          (idle.size() == 1 ? "The rule " : "The rules ")
              + Words.list(idle.stream().map(Rule::id).toList())
              + " never fired; check that the run reaches "
              + (idle.size() == 1 ? "its" : "their")
              + " heights, rounds and triggers before the calm period and the end.",
          idle.stream().flatMap(rule -> rule.node().stream()).distinct().toArray(String[]::new));
    }
  }
}
