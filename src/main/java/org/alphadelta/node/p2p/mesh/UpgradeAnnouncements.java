package org.alphadelta.node.p2p.mesh;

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
import org.alphadelta.node.p2p.PeerConnection;

/**
 * Compares what this node and its peers know about a scheduled upgrade. A node is called stale if
 * an upgrade is certain to happen but the node does not know its activation height. A stale node is
 * either behind or runs different software.
 *
 * @param own the activation height according to this node's chain state; empty if it shows no
 *     upgrade
 * @param members the chain's committee
 * @param peers the connections for this chain
 */
public record UpgradeAnnouncements(
    Optional<Long> own, Committee members, List<PeerConnection> peers) {
  public UpgradeAnnouncements {
    peers = List.copyOf(peers);
  }

  /**
   * Returns the activation height of the scheduled upgrade, according to this node's chain state.
   * If the chain state shows no upgrade, returns a height that more than a third of the committee
   * announces, since at least one of those validators is honest.
   */
  public Optional<Long> activationHeight() {
    Map<Long, SortedSet<PublicKey>> said = new TreeMap<>();
    for (PeerConnection peer : peers) {
      peer.standing()
          .announcedActivationHeight()
          .ifPresent(
              height ->
                  peer.keyIn(members)
                      .ifPresent(
                          member ->
                              said.computeIfAbsent(height, key -> new TreeSet<>()).add(member)));
    }
    return own.or(
        () ->
            said.entrySet().stream()
                .filter(entry -> Quorum.exceedsOneThird(entry.getValue().size(), members.size()))
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey));
  }

  /**
   * Returns whether more than a third of the committee announces an upgrade that this node's chain
   * state does not show yet.
   */
  public boolean isThisNodeUnawareOfUpgrade() {
    return own.isEmpty() && activationHeight().isPresent();
  }

  /**
   * Returns whether an upgrade is scheduled and the peer has not announced its correct activation
   * height.
   */
  public boolean isUnawareOfUpgrade(PeerConnection peer) {
    return activationHeight().isPresent()
        && peers.contains(peer)
        && !activationHeight().equals(peer.standing().announcedActivationHeight());
  }
}
