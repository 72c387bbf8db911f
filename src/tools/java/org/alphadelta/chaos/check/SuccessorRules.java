package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.Committee;

/** Checks the target chains of an upgrade, from signatures and headers alone. */
final class SuccessorRules extends NamedProperty {
  private final Set<String> begun = new HashSet<>();
  private final Map<String, Long> leftAlphaAfter = new HashMap<>();
  private final Set<String> leftDelta = new HashSet<>();

  SuccessorRules() {
    super(
        "successor-rules",
        "Only the new committee signs on the new chains, and only after an approved upgrade. In the simulator, an honest validator must first have recorded that it left the old Alpha.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, Findings findings) {
    if (event instanceof Event.ChainLeft(String node, ChainName chain, long lastHeight)) {
      if (chain == ChainName.ALPHA) {
        leftAlphaAfter.put(node, lastHeight);
      } else {
        leftDelta.add(node);
      }
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, Findings findings) {
    if (sighting.chain().pair() != PairName.TARGET
        || sighting.shownBy().isEmpty()
        || !begun.add(sighting.shownBy().get())) {
      return;
    }
    findings.checked();
    String node = sighting.shownBy().get();
    String signed = node + " signed on " + Words.of(sighting.chain());
    if (!run.chain(sighting.chain()).founders().contains(sighting.message().author())) {
      findings.violation(
          sighting.chain(), sighting.height(), signed + ", but is not in its committee.", node);
    } else if (SplitRules.isNotApproved(run)) {
      findings.violation(
          sighting.chain(), sighting.height(), signed + " without an approved upgrade.", node);
    } else if (run.isSimulated() && !hasLeft(node, run)) {
      findings.violation(
          sighting.chain(), sighting.height(), signed + " before it left the old chains.", node);
    }
  }

  /**
   * Another build runs another network, so a validator must also leave the old Delta before it
   * moves there.
   */
  private boolean hasLeft(String node, RunFacts run) {
    boolean handover =
        run.chain(ChainName.NEW_ALPHA).id().network() != run.chain(ChainName.ALPHA).id().network();
    return leftAlphaAfter.getOrDefault(node, -1L) == SplitRules.activation(run)
        && (!handover || leftDelta.contains(node));
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, Findings findings) {
    if (block.chain().pair() != PairName.TARGET) {
      return;
    }
    findings.checked();
    Committee members = run.chain(block.chain()).founders();
    String which = "The block at " + Words.at(block.chain(), block.height());
    if (!block.certified().certificate().signatures().stream()
        .allMatch(s -> members.contains(s.validator()))) {
      findings.violation(
          block.chain(),
          block.height(),
          which + " is signed by a validator that is not a member.",
          block.node());
    }
    if (!block.header().nextCommittee().equals(members.hash())
        || block.header().upgrade().isPresent()) {
      findings.violation(
          block.chain(), block.height(), which + " changes the new committee.", block.node());
    }
  }
}
