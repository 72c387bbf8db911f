package org.alphadelta.node.bootstrap;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.wire.GoodbyeReason;

/** The peers from which a node fetches data: all connected ones that have not lied to it. */
final class Sources {
  /** Node keys cost nothing, so only this many Byzantine nodes are remembered. */
  private static final int MAX_BANNED = 4_096;

  private final Set<PeerConnection> open = new LinkedHashSet<>();
  private final BoundedMap<PublicKey, Rejection> banned = new BoundedMap<>(MAX_BANNED);

  /** Returns a live view. */
  Set<PeerConnection> all() {
    return Collections.unmodifiableSet(open);
  }

  /** Adds a peer, or returns why it is banned. */
  Optional<Rejection> addUnlessBanned(PeerConnection peer) {
    Optional<Rejection> lie = banned.get(peer.nodeKey());
    if (lie.isEmpty()) {
      open.add(peer);
    }
    return lie;
  }

  void remove(PeerConnection peer) {
    open.remove(peer);
  }

  /** Disconnects a peer that has sent invalid data. */
  void ban(PeerConnection byzantine, Rejection why) {
    LogCode.PEER_BAD_DATA.log(
        "{} ({}) sent invalid data and will not be asked again: {}",
        byzantine.address(),
        byzantine.nodeKey().brief(),
        why.sentence());
    banned.put(byzantine.nodeKey(), why);
    open.remove(byzantine);
    byzantine.close(GoodbyeReason.MISBEHAVED, why.sentence());
  }
}
