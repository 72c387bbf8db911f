package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Checks consensus rule 30. The simulator shows exactly when each block became final. Real nodes
 * report that late, so the check uses precommits instead. The first precommit of a height passes a
 * relay before anybody decides that height, and an honest precommit for the next block must come
 * after the pause. A slow machine can only widen that distance.
 */
public final class MinBlockInterval extends NamedProperty {
  /** Real timers may be this much faster than the run's clock. */
  private static final double REAL_TOLERANCE = 0.9;

  private static final long MAX_QUICK_BLOCKS = 100;

  private record Height(ChainName chain, long height) {}

  /** A node has precommitted a block so soon after the first precommit for its parent. */
  private record Gap(ObservedChain chain, long height, long millis, String node) {}

  private final Map<Height, Long> firstPrecommitMillis = new HashMap<>();

  /** The gaps whose minimum is not known yet, because the block before them is reported late. */
  private final List<Gap> waiting = new ArrayList<>();

  public MinBlockInterval() {
    super(
        "min-block-interval",
        "Two Alpha blocks are at least the minimum block interval apart, however fast a proposer is.");
  }

  @Override
  public boolean needsMessages() {
    return true;
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    ObservedChain chain = run.chain(block.chain());
    waiting.removeIf(gap -> tryCheckGap(gap, findings));
    if (run.isEngineOnly()
        && minIntervalMillis(chain, block.height()) > 0
        && block.height() > Math.max(1, countExemptBlocks(chain))
        && run.isWithinFaultTolerance(block.committee())) {
      long apart =
          chain.firstStoredMillis(block.height()).orElseThrow()
              - chain.firstStoredMillis(block.height() - 1).orElseThrow();
      findings.checked();
      if (apart < minIntervalMillis(chain, block.height())) {
        reportViolation(chain, block.height(), apart, block.node(), findings);
      }
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    ObservedChain chain = run.chain(sighting.chain());
    if (run.isEngineOnly()
        || minIntervalMillis(chain, sighting.height()) == 0
        || sighting.message().position().step() != SigningStep.PRECOMMIT) {
      return;
    }
    long height = sighting.height();
    firstPrecommitMillis.putIfAbsent(new Height(chain.name(), height), run.millis());
    Long before = firstPrecommitMillis.get(new Height(chain.name(), height - 1));
    if (before != null
        && height > countExemptBlocks(chain)
        && sighting.value().isPresent()
        && sighting.shownBy().isPresent()
        && canMeasureIntervalAt(chain, height, run)) {
      findings.checked();
      waiting.add(new Gap(chain, height, run.millis() - before, sighting.shownBy().get()));
      waiting.removeIf(gap -> tryCheckGap(gap, findings));
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    waiting.forEach(gap -> checkGap(gap, findings));
  }

  /** Checks a gap, or returns false if that is not possible yet. */
  private static boolean tryCheckGap(Gap gap, PropertyFindings findings) {
    boolean isKnown = gap.height() <= gap.chain().height() + 1;
    if (isKnown) {
      checkGap(gap, findings);
    }
    return isKnown;
  }

  private static void checkGap(Gap gap, PropertyFindings findings) {
    if (gap.millis() < REAL_TOLERANCE * minIntervalMillis(gap.chain(), gap.height())) {
      reportViolation(gap.chain(), gap.height(), gap.millis(), gap.node(), findings);
    }
  }

  /**
   * A single validator decides without messages, and an upgrade may leave only one. A clock jump
   * may disturb a node's timers.
   */
  private static boolean canMeasureIntervalAt(ObservedChain chain, long height, RunFacts run) {
    return height <= run.activationHeight(chain.name().pair())
        && chain.founders().size() > 1
        && chain.committee(height - 1).size() > 1
        && run.isWithinFaultTolerance(chain.committee(height))
        && run.scenario().faults().stream()
            .noneMatch(fault -> HostFault.has(fault, Trait.SHIFTS_CLOCK));
  }

  /** Returns the number of blocks for which the Delta of an upgrade waits, within their bound. */
  private static long countExemptBlocks(ObservedChain chain) {
    GenesisHeader genesis = chain.genesis().header();
    return genesis.predecessor().isEmpty()
        ? 0
        : Math.min(genesis.deltaMinAlphaBlocks(), MAX_QUICK_BLOCKS);
  }

  private static long minIntervalMillis(ObservedChain chain, long height) {
    return chain.name().kind() == ChainKind.ALPHA
        ? chain.parameters(height).minBlockIntervalMillis()
        : 0;
  }

  private static void reportViolation(
      ObservedChain chain, long height, long apartMillis, String node, PropertyFindings findings) {
    findings.violation(
        chain.name(),
        height,
        "The block at %s came %s ms after its parent, but the minimum interval is %s ms."
            .formatted(
                FindingPhrases.describeHeight(chain.name(), height),
                apartMillis,
                minIntervalMillis(chain, height)),
        node);
  }
}
