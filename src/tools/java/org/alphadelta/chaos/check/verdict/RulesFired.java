package org.alphadelta.chaos.check.verdict;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.List;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Durations;

/** A rule that never acted, or that missed its operations, has tested nothing. */
final class RulesFired extends NamedProperty {
  /** The operations during which each rule has fired. 0 stands for the time outside them. */
  private final SetMultimap<String, Integer> met = HashMultimap.create();

  private int operation;
  private long heightAtCalm;

  RulesFired() {
    super(
        Kind.EXPECTATION,
        "every-rule-fired",
        "Every behaviour and fault acts at least once. Otherwise the verdict is unknown.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.CalmStarted e when run.has(ChainName.ALPHA) ->
          heightAtCalm = run.chain(ChainName.ALPHA).height() + 1;
      case Event.OperationStarted started -> operation = started.number();
      case Event.OperationEnded e -> operation = 0;
      case Event.RuleFired fired -> met.put(fired.rule(), operation);
      default -> {}
    }
  }

  /** Returns whether the calm period began by the clock, before the heights of all these rules. */
  private boolean calmCameEarly(RunFacts run, List<Rule> idle) {
    return heightAtCalm > 0
        && run.scenario().calm().filter(calm -> heightAtCalm < calm.height()).isPresent()
        && idle.stream()
            .allMatch(
                rule ->
                    rule.window().heightChain() == ChainName.ALPHA
                        && firstHeight(rule) > heightAtCalm);
  }

  private static long firstHeight(Rule rule) {
    return Math.max(
        rule.window().heights().first(), rule.at().map(at -> at.height().orElse(0)).orElse(0L));
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {

    for (Rule rule : run.scenario().rules()) {
      findings.checked();
      rule.during()
          .filter(
              span ->
                  run.countFirings(rule) > 0
                      && met.get(rule.id()).stream().noneMatch(span::contains))
          .ifPresent(
              span ->
                  findings.unknown(
                      "The rule %s missed operation %s, and fired only afterwards; let it strike sooner, or widen its 'during'."
                          .formatted(rule.id(), span)));
    }
    List<Rule> idle =
        run.scenario().rules().stream().filter(rule -> run.countFirings(rule) == 0).toList();
    for (Rule rule : idle) {
      long first = firstHeight(rule);
      long last = run.scenario().end().height();
      if (rule.window().heightChain() == ChainName.ALPHA
          && first > last
          && !run.scenario().hasOperations()) {
        findings.unknown(
            "The rule %s never fired, because it starts at height %s and the run ends at height %s; start it earlier, or raise end.height."
                .formatted(rule.id(), first, last));
      }
    }
    if (!idle.isEmpty() && calmCameEarly(run, idle)) {
      findings.unknown(
          "%s never fired, because the calm period began after %s, when the chain had only reached %s; raise calm.at-latest, or give a 'for' to a rule that stalls the chain."
              .formatted(
                  FindingPhrases.formatList(idle.stream().map(Rule::id).toList()),
                  Durations.formatSeconds(run.calmSinceMillis().orElseThrow()),
                  FindingPhrases.describeHeight(ChainName.ALPHA, heightAtCalm)));
    } else if (!idle.isEmpty() && !run.hasFinishedOrTimedOut()) {
      findings.unknown(
          FindingPhrases.formatList(idle.stream().map(Rule::id).toList())
              + " never fired before the run was stopped.");
    } else if (!idle.isEmpty()) {
      findings.unknown(
          (idle.size() == 1 ? "The rule " : "The rules ")
              + FindingPhrases.formatList(idle.stream().map(Rule::id).toList())
              + " never fired; check that the run reaches "
              + (idle.size() == 1 ? "its" : "their")
              + " heights, rounds and triggers before the calm period and the end.",
          idle.stream().flatMap(rule -> rule.node().stream()).distinct().toArray(String[]::new));
    }
  }
}
