package org.alphadelta.node.p2p.mesh;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Warns the operator when this node or a peer does not know of a scheduled upgrade. The warning
 * comes after a short grace period, because the node may be just about to execute the block that
 * schedules the upgrade. Each node is reported only once, and untrusted peers are never reported.
 */
final class StaleNodes {
  static final long GRACE_MILLIS = 2_000;

  private record Stale(long sinceMillis, boolean logged) {}

  private final PublicKey self;
  private final Map<PublicKey, Stale> stale = new LinkedHashMap<>();

  /** Creates the tracker. {@code self} is this node's key. */
  StaleNodes(PublicKey self) {
    this.self = self;
  }

  List<String> takeNewWarnings(UpgradeAnnouncements now, long nowMillis) {
    Map<PublicKey, String> sentences = new LinkedHashMap<>();
    String upgrade = "the upgrade at height " + now.activationHeight().orElse(0L);
    if (now.isThisNodeUnawareOfUpgrade()) {
      sentences.put(self, "this node is stale: its Alpha chain does not yet show " + upgrade);
    }
    for (PeerConnection peer : now.peers()) {
      if (now.isUnawareOfUpgrade(peer) && peer.peerClass() != PeerClass.UNTRUSTED) {
        sentences.put(peer.nodeKey(), peer.address() + " is stale: it does not know of " + upgrade);
      }
    }
    stale.keySet().retainAll(Set.copyOf(sentences.keySet()));
    List<String> newWarnings = new ArrayList<>();
    sentences.forEach(
        (node, sentence) -> {
          Stale before = stale.computeIfAbsent(node, key -> new Stale(nowMillis, false));
          if (!before.logged() && nowMillis - before.sinceMillis() >= GRACE_MILLIS) {
            stale.put(node, new Stale(before.sinceMillis(), true));
            newWarnings.add(sentence);
          }
        });
    return newWarnings;
  }
}
