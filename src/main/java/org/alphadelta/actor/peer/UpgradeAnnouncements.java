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
 * Compares the upgrade that this node and its peers know of. A node is stale if an upgrade is
 * certain but the node does not know its activation height. Such a node is behind or runs different
 * software.
 *
 * @param own the activation height according to the local chain state
 * @param members the chain's committee
 * @param peers the connections for this chain
 */
public record UpgradeAnnouncements(
    Optional<Long> own, Committee members, List<PeerConnection> peers) {
  public UpgradeAnnouncements {
    peers = List.copyOf(peers);
  }

  /**
   * Returns the activation height from the local chain state. If there is none, returns a height
   * that more than a third of the committee announces, because at least one announcer is then
   * honest.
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

  /** Returns whether enough members announce an upgrade that the local chain does not show yet. */
  public boolean isStale() {
    return own.isEmpty() && activation().isPresent();
  }

  /** Returns whether a peer does not know of this chain's upgrade. */
  public boolean isStale(PeerConnection peer) {
    return peers.contains(peer)
        && activation().isPresent()
        && !activation().equals(peer.standing().activation());
  }
}
