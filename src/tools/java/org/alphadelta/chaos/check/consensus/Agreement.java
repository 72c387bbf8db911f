package org.alphadelta.chaos.check.consensus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/** Compares the blocks that honest nodes store, install and announce. */
public final class Agreement extends NamedProperty.GapTolerant {
  private record Height(ChainName chain, long height) {}

  private record Claim(String node, Hash block) {}

  private final Map<Height, Claim> first = new HashMap<>();

  public Agreement() {
    super("agreement", "No two honest nodes have different blocks at one height.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.BlockStored(String node, ChainName chain, CommittedBlock block) -> {
        Height at = new Height(chain, block.block().height());
        checkAgainstFirstClaim(at, new Claim(node, block.block().hash()), run, findings);
      }
      case Event.SnapshotInstalled e ->
          checkAgainstFirstClaim(
              new Height(e.chain(), e.height()), new Claim(e.node(), e.block()), run, findings);
      case Event.MessageSent(long id, Transmission sent)
          when sent.message() instanceof PeerMessage.ChainStatus status && status.height() > 0 -> {
        Height at = new Height(ChainName.of(sent.pair(), status.chain()), status.height());
        checkAgainstFirstClaim(at, new Claim(sent.from(), status.head()), run, findings);
      }
      default -> {}
    }
  }

  private void checkAgainstFirstClaim(
      Height at, Claim claim, RunFacts run, PropertyFindings findings) {
    if (!run.isHonest(claim.node())) {
      return;
    }
    findings.checked();
    Claim earlier = first.putIfAbsent(at, claim);
    if (earlier == null
        || earlier.block().equals(claim.block())
        || run.operations().lacksHonestQuorumAfterUpgrade(at.chain(), at.height())) {
      return;
    }
    List<String> culprits =
        run.chain(at.chain()).votes().equivocations().stream()
            .filter(equivocation -> equivocation.height() == at.height())
            .map(equivocation -> run.nameOf(equivocation.key()))
            .distinct()
            .sorted()
            .toList();
    String sentence =
        "The chain forked at "
            + FindingPhrases.describeHeight(at.chain(), at.height())
            + ": "
            + (earlier.node() + " has block " + earlier.block().brief())
            + (" and " + claim.node() + " has block " + claim.block().brief())
            + (culprits.isEmpty()
                ? "."
                : ", after "
                    + FindingPhrases.formatList(culprits)
                    + " signed conflicting messages.");
    findings.violation(
        at.chain(), at.height(), sentence, List.of(earlier.node(), claim.node()), culprits);
  }
}
