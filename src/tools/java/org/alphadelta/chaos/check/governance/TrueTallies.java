package org.alphadelta.chaos.check.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.TallyServed.Tally;
import org.alphadelta.chaos.history.Event.TallyServed.Votes;

/**
 * Compares the tallies that nodes serve with the counts of {@link GovernanceRules}. Each tally
 * names its height, so it must be exact during faults too.
 */
public final class TrueTallies extends NamedProperty {
  private final GovernanceRules rules;
  private final List<Event.TallyServed> answers = new ArrayList<>();

  /** {@code rules} must be a property of the same checker. */
  public TrueTallies(GovernanceRules rules) {
    super(
        "true-tallies",
        "The tally of an upgrade that an honest node serves has the votes and readiness reports of the blocks up to the height that it names.");
    this.rules = rules;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.TallyServed served && !run.operations().isFaulty(served.node())) {
      answers.add(served);
    }
  }

  /** A tally may arrive before its block. Above a split, the chain may have no honest quorum. */
  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (Event.TallyServed served : answers) {
      ObservedChain alpha = run.chain(served.chain());
      if (served.height() <= alpha.upgradeSplitHeight().orElse(alpha.height())) {
        findings.checked();
        Optional<Tally> counted = rules.findTally(served.proposal(), served.height());
        if (!counted.equals(Optional.of(served.tally()))) {
          findings.reportViolationBy(
              served.node(),
              served.chain(),
              served.height(),
              "served the tally of proposal %s at %s as %s, but the blocks hold %s"
                  .formatted(
                      served.proposal().brief(),
                      FindingPhrases.describeHeight(served.chain(), served.height()),
                      describe(served.tally()),
                      counted.map(TrueTallies::describe).orElse("no such proposal")));
        }
      }
    }
  }

  private static String describe(Tally tally) {
    return "governors (%s), public validators (%s) and %s committed"
        .formatted(
            describe(tally.governors()), describe(tally.publicValidators()), tally.committed());
  }

  private static String describe(Votes votes) {
    return "%s Yes, %s No, %s Abstain".formatted(votes.yes(), votes.no(), votes.abstain());
  }
}
