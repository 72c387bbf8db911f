package org.alphadelta.chaos.check.governance;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Checks the signatures of honest validators against the last height at which they may sign. That
 * height comes from the node's own report and from the block that changes the committee.
 */
public final class DepartedKeysSilent extends NamedProperty.GapTolerant {
  private record Member(ChainName chain, PublicKey key) {}

  /** The heights that a node may have begun before the run has read their blocks. */
  private static final int UNSEEN_HEIGHTS = 5;

  private final Map<Member, Long> lastHeights = new HashMap<>();

  public DepartedKeysSilent() {
    super(
        "departed-keys-silent",
        "A key of an honest validator that has left a committee signs nothing above its last height there.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.ChainLeft left && run.isHonest(left.node())) {
      for (PublicKey key : run.node(left.node()).keys()) {
        recordAndCheckDeparture(
            new Member(left.chain(), key),
            lastPermittedSigningHeight(left, key, run),
            run,
            findings);
      }
    }
  }

  /**
   * A report limits only later signatures. A restored node that lacks the old blocks may set its
   * limit below the split, up to which it had lawfully signed. A validator that follows an upgrade
   * late has lawfully signed above the split until now.
   */
  private static long lastPermittedSigningHeight(
      Event.ChainLeft left, PublicKey key, RunFacts run) {
    ObservedChain chain = run.chain(left.chain());
    boolean hasForgotten =
        chain.committeeBeforeUpgrade().contains(key)
            && chain.votes().lastSignedPosition(key).height() > left.lastHeight();
    long last =
        hasForgotten
            ? Math.max(left.lastHeight(), chain.upgradeSplitHeight().orElse(0))
            : left.lastHeight();
    boolean hadStayed =
        chain.upgradeSplitHeight().equals(OptionalLong.of(last))
            && chain.committee(last + 1).contains(key);
    return hadStayed ? chain.height() + UNSEEN_HEIGHTS : last;
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    Committee next = run.chain(block.chain()).committee(block.height() + 1);
    if (!next.equals(block.committee())) {
      block.committee().keys().stream()
          .filter(key -> run.isHonest(key) && !next.contains(key))
          .forEach(
              key ->
                  recordAndCheckDeparture(
                      new Member(block.chain(), key), block.height(), run, findings));
    }
  }

  private void recordAndCheckDeparture(
      Member member, long lastHeight, RunFacts run, PropertyFindings findings) {
    lastHeights.merge(member, lastHeight, Math::min);
    checkSignedHeight(
        member,
        run.chain(member.chain()).votes().lastSignedPosition(member.key()).height(),
        run,
        findings);
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (!lastHeights.isEmpty() && sighting.valid()) {
      Member member = new Member(sighting.chain(), sighting.message().author());
      checkSignedHeight(member, sighting.height(), run, findings);
    }
  }

  private void checkSignedHeight(
      Member member, long signedAt, RunFacts run, PropertyFindings findings) {
    Long last = lastHeights.get(member);
    if (last == null) {
      return;
    }
    findings.checked();
    if (signedAt > last) {
      String clause =
          "signed at "
              + FindingPhrases.describeHeight(member.chain(), signedAt)
              + ", although it left after height "
              + last;
      findings.reportViolationBy(run.nameOf(member.key()), member.chain(), signedAt, clause);
    }
  }
}
