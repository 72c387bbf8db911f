package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;

/**
 * Checks how the target chains of each upgrade begin. {@link CommitteeModel} checks their blocks.
 */
final class SuccessorRules extends NamedProperty {
  private record Seat(String node, PairName pair) {}

  private final Set<Seat> begun = new HashSet<>();
  private final Map<String, Long> leftAlphaAfter = new HashMap<>();
  private final Set<String> leftDelta = new HashSet<>();

  SuccessorRules() {
    super(
        "successor-rules",
        "Only the new committee signs on the new chains, and only after an approved upgrade. In the simulator, an honest validator must first have recorded that it left the old Alpha.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.ChainLeft(String node, ChainName chain, long lastHeight)) {
      if (chain == ChainName.ALPHA) {
        leftAlphaAfter.put(node, lastHeight);
      } else {
        leftDelta.add(node);
      }
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.chain().pair() == PairName.SOURCE
        || sighting.shownBy().isEmpty()
        || !begun.add(new Seat(sighting.shownBy().get(), sighting.chain().pair()))) {
      return;
    }
    findings.checked();
    String node = sighting.shownBy().get();
    String signed = "signed on " + FindingPhrases.of(sighting.chain());
    ObservedChain chain = run.chain(sighting.chain());
    boolean known = !run.scenario().isLife() || sighting.height() <= chain.height() + 1;
    if (known && !chain.committee(sighting.height()).contains(sighting.message().author())) {
      findings.blame(node, sighting, signed + ", but is not in its committee");
    } else if (run.lacksApproval(sighting.chain().pair())) {
      findings.blame(node, sighting, signed + " without an approved upgrade");
    } else if (run.isEngineOnly() && !hasLeft(node, run)) {
      findings.blame(node, sighting, signed + " before it left the old chains");
    }
  }

  /**
   * Another build runs another network, so a validator must also leave the old Delta before it
   * moves there.
   */
  private boolean hasLeft(String node, RunFacts run) {
    boolean handover =
        run.chain(ChainName.NEW_ALPHA).id().network() != run.chain(ChainName.ALPHA).id().network();
    return leftAlphaAfter.getOrDefault(node, -1L) == run.activation(PairName.SOURCE)
        && (!handover || leftDelta.contains(node));
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (ObservedChain chain : run.chains()) {
      if (chain.name().pair() != PairName.SOURCE && chain.firstStoredMillis(1).isPresent()) {
        findings.checked();
        if (run.lacksApproval(chain.name().pair())) {
          findings.violation(
              chain.name(),
              1,
              "An honest node stored a block of "
                  + FindingPhrases.of(chain.name())
                  + " without an approved upgrade.");
        }
      }
    }
  }
}
