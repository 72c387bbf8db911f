package org.alphadelta.chaos.check.governance;

import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;

/** Compares the honest nodes' conclusions with each other and with Alpha's state. */
public final class OneDecisionPerProposal extends NamedProperty.GapTolerant {
  private final Map<Hash, Event.ProposalDecided> first = new LinkedHashMap<>();

  public OneDecisionPerProposal() {
    super(
        "one-decision-per-proposal",
        "All honest nodes reach the same decision on an upgrade proposal, and it is the one on the chain.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.ProposalDecided decided && run.isHonest(decided.node())) {
      findings.checked();
      Event.ProposalDecided earlier = first.putIfAbsent(decided.proposal(), decided);
      if (earlier != null && earlier.approved() != decided.approved()) {
        findings.violation(
            describeDecision(earlier) + ", but " + decided.node() + " concluded the opposite.",
            earlier.node(),
            decided.node());
      }
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (Event.ProposalDecided decided : first.values()) {
      run.chains().stream()
          .flatMap(chain -> chain.state().stream())
          .flatMap(state -> state.governance().proposal(decided.proposal()).stream())
          .map(Proposal::status)
          // A real node's decision may be reported before its block.
          .filter(status -> status != ProposalStatus.OPEN)
          .filter(status -> (status == ProposalStatus.APPROVED) != decided.approved())
          .forEach(
              status ->
                  findings.violation(
                      describeDecision(decided) + ", but on the chain it is " + status + ".",
                      decided.node()));
    }
  }

  private static String describeDecision(Event.ProposalDecided decided) {
    return "%s concluded that proposal %s is %s"
        .formatted(
            decided.node(),
            decided.proposal().brief(),
            decided.approved() ? "approved" : "rejected");
  }
}
