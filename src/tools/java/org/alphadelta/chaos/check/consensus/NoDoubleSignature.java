package org.alphadelta.chaos.check.consensus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.OwnMessage;

/** Reports conflicting signatures of an honest key, wherever they appear. */
public final class NoDoubleSignature extends NamedProperty.GapTolerant {
  private record Height(ChainName chain, long height, String node) {}

  /** The key with which each validator that has several has signed a height. */
  private final Map<Height, PublicKey> keys = new HashMap<>();

  public NoDoubleSignature() {
    super(
        "no-double-signature",
        "No honest validator signs two different messages for one step, or one height with two keys, not even after a restart. Without relays, only certificates, evidence and signing states are seen.");
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    OwnMessage message = sighting.message();
    if (!run.isHonest(message.author())) {
      return;
    }
    findings.checked();
    checkOneKeyPerHeight(sighting, run, findings);
    if (sighting.conflictsWith().isPresent()) {
      String node = run.nameOf(message.author());
      String other = FindingPhrases.describeValue(sighting.conflictsWith().get());
      String sentence =
          "%s signed %s, and another one for %s."
              .formatted(node, FindingPhrases.describeMessage(sighting.chain(), message), other);
      findings.violation(
          sighting.chain(), sighting.height(), sentence, List.of(node), List.of(node));
    }
  }

  private void checkOneKeyPerHeight(Sighting sighting, RunFacts run, PropertyFindings findings) {
    PublicKey key = sighting.message().author();
    Roster.Node node = run.roster().find(key).orElseThrow();
    if (node.keys().size() > 1
        && !keys.computeIfAbsent(
                new Height(sighting.chain(), sighting.height(), node.name()), first -> key)
            .equals(key)) {
      String where = FindingPhrases.describeHeight(sighting.chain(), sighting.height());
      findings.reportViolationBy(node.name(), sighting, "signed " + where + " with two keys");
    }
  }
}
