package org.alphadelta.chaos.check.governance;

import java.util.HashSet;
import java.util.Set;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.scenario.PairName;

/**
 * Checks how the target chains of each upgrade begin. {@link CommitteeModel} checks their blocks.
 */
public final class SuccessorRules extends NamedProperty {
  private record Member(String node, PairName pair) {}

  private final Set<Member> begun = new HashSet<>();

  public SuccessorRules() {
    super(
        "successor-rules",
        "Only the new committee signs on the new chains, and only after an approved upgrade.");
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.chain().pair() == PairName.SOURCE
        || sighting.shownBy().isEmpty()
        || !begun.add(new Member(sighting.shownBy().get(), sighting.chain().pair()))) {
      return;
    }
    findings.checked();
    String node = sighting.shownBy().get();
    String signed = "signed on " + FindingPhrases.describeChain(sighting.chain());
    ObservedChain chain = run.chain(sighting.chain());
    boolean known = sighting.height() <= chain.height() + 1;
    if (known && !chain.committee(sighting.height()).contains(sighting.message().author())) {
      findings.reportViolationBy(node, sighting, signed + ", but is not in its committee");
    } else if (run.provablyLacksApprovedUpgrade(sighting.chain().pair())) {
      findings.reportViolationBy(node, sighting, signed + " without an approved upgrade");
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (ObservedChain chain : run.chains()) {
      if (chain.name().pair() != PairName.SOURCE && chain.firstStoredMillis(1).isPresent()) {
        findings.checked();
        if (run.provablyLacksApprovedUpgrade(chain.name().pair())) {
          findings.violation(
              chain.name(),
              1,
              "An honest node stored a block of "
                  + FindingPhrases.describeChain(chain.name())
                  + " without an approved upgrade.");
        }
      }
    }
  }
}
