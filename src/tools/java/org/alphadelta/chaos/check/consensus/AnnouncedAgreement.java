package org.alphadelta.chaos.check.consensus;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.wire.PeerMessage;

/** Agreement as one node can see it, without the other nodes' block stores. */
public final class AnnouncedAgreement extends NamedProperty.GapTolerant {
  private static final int REMEMBERED_HEIGHTS = 10_000;

  private record Announcement(String node, Hash block) {}

  private final BoundedMap<List<Object>, Announcement> first = new BoundedMap<>(REMEMBERED_HEIGHTS);

  public AnnouncedAgreement() {
    super("agreement", "The other validators announce the same block at each height.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (!(event instanceof Event.MessageSent(long id, Transmission sent)
        && sent.message() instanceof PeerMessage.ChainStatus status
        && run.isHonest(sent.from()))) {
      return;
    }
    ChainName chain = sent.chain().orElseThrow();
    Optional<Announcement> earlier = first.get(List.of(chain, status.height()));
    if (earlier.isEmpty()) {
      first.put(List.of(chain, status.height()), new Announcement(sent.from(), status.head()));
      return;
    }
    findings.checked();
    String other = earlier.get().node();
    if (!earlier.get().block().equals(status.head())) {
      findings.violation(
          chain,
          status.height(),
          "%s and %s announce different blocks at height %s of %s."
              .formatted(other, sent.from(), status.height(), FindingPhrases.describeChain(chain)),
          List.of(
              other + " announces block " + earlier.get().block().hex(),
              sent.from() + " announces block " + status.head().hex()),
          other,
          sent.from());
    }
  }
}
