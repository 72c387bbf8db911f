package org.alphadelta.chaos.check.consensus;

import java.util.EnumMap;
import java.util.Map;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.ChainKind;

/** Checks the anchors of all Delta chains, and when honest validators begin to sign on them. */
public final class DeltaGated extends NamedProperty {
  private final Map<ChainName, Long> anchors = new EnumMap<>(ChainName.class);

  public DeltaGated() {
    super(
        "delta-gated",
        "Delta starts only when Alpha has reached the height that the genesis names, and the Alpha heights that Delta blocks refer to never decrease.");
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.chain().kind() != ChainKind.DELTA
        || sighting.height() > 1
        || sighting.shownBy().isEmpty()) {
      return;
    }
    String node = sighting.shownBy().get();
    ObservedChain alpha = run.alphaOf(sighting.chain());
    // A real node's blocks are reported late, but the votes that decide them are not.
    long reached = run.isEngineOnly() ? alpha.stored(node) : alpha.highestSeenHeight();
    boolean visible =
        run.isEngineOnly() || (run.recordsPeerMessages() && alpha.founders().size() > 1);
    long gate = gateHeight(sighting.chain(), run);
    findings.checked();
    if (visible && reached < gate && !run.hadDiskDamage(node)) {
      String signed =
          "signed on "
              + FindingPhrases.describeChain(sighting.chain())
              + " at "
              + FindingPhrases.describeHeight(alpha.name(), reached);
      findings.reportViolationBy(
          node, sighting.chain(), 1, signed + ", before the gate at height " + gate);
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    if (block.chain().kind() != ChainKind.DELTA) {
      return;
    }
    findings.checked();
    long least = anchors.getOrDefault(block.chain(), gateHeight(block.chain(), run));
    anchors.put(block.chain(), block.alphaAnchorHeight());
    if (block.alphaAnchorHeight() < least) {
      String limit = block.height() == 1 ? "the gate at " : "its parent's ";
      findings
          .violationReporterFor(block)
          .accept(
              "refers to Alpha height " + block.alphaAnchorHeight() + ", below " + limit + least);
    }
  }

  private static long gateHeight(ChainName delta, RunFacts run) {
    return run.chain(delta).genesis().header().deltaMinAlphaBlocks();
  }
}
