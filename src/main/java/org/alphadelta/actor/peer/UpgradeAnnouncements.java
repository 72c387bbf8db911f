package org.alphadelta.actor.peer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;

/**
 * The nodes that know of a chain's upgrade. A node is stale when the upgrade is certain and it does
 * not know its height: it is behind, or runs something else than the others.
 *
 * @param own the height that this node's own chain state makes certain
 * @param members the chain's committee
 * @param peers the connections for this chain
 */
public record UpgradeAnnouncements(
    Optional<Long> own, Committee members, List<PeerConnection> peers) {
  public UpgradeAnnouncements {
    peers = List.copyOf(peers);
  }

  /**
   * The height of the upgrade: this node's own, else the one that members of more than a third of
   * the weight announce, because one of them is honest.
   */
  public Optional<Long> activation() {
    Map<Long, SortedSet<PublicKey>> said = new TreeMap<>();
    for (PeerConnection peer : peers) {
      if (peer.validator().filter(members::contains).isPresent()) {
        peer.standing()
            .activation()
            .ifPresent(
                height ->
                    said.computeIfAbsent(height, key -> new TreeSet<>())
                        .add(peer.validator().orElseThrow()));
      }
    }
    return own.or(
        () ->
            said.entrySet().stream()
                .filter(entry -> Quorum.oneHonest(entry.getValue().size(), members.size()))
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey));
  }

  /** Whether this node does not know of an upgrade that it has to believe in. */
  public boolean isStale() {
    return own.isEmpty() && activation().isPresent();
  }

  /** Whether a peer does not know of this chain's upgrade. */
  public boolean isStale(PeerConnection peer) {
    return peers.contains(peer)
        && activation().isPresent()
        && !activation().equals(peer.standing().activation());
  }
}
