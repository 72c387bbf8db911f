package org.alphadelta.node.p2p.mesh;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.PeerConnection;

/**
 * Turns connections that open and close into peers that come and go. A peer is a node key. It can
 * have several connections: one for each chain pair, and one for its search for a genesis.
 */
final class PeerRoster {
  private final Map<PublicKey, Integer> connections = new HashMap<>();
  private final Map<PublicKey, Long> sinceMillis = new HashMap<>();
  private final InstantSource clock;
  private final Consumer<PeerChange> changes;

  PeerRoster(InstantSource clock, Consumer<PeerChange> changes) {
    this.clock = clock;
    this.changes = changes;
  }

  void onConnectionOpened(PeerConnection connection) {
    if (connections.merge(connection.nodeKey(), 1, Integer::sum) == 1) {
      long now = clock.millis();
      sinceMillis.put(connection.nodeKey(), now);
      changes.accept(new PeerChange(connection, Optional.empty(), now));
    }
  }

  void onConnectionClosed(PeerConnection connection) {
    if (connections.merge(connection.nodeKey(), -1, Integer::sum) == 0) {
      connections.remove(connection.nodeKey());
      sinceMillis.remove(connection.nodeKey());
      Departure why = connection.standing().departure();
      changes.accept(new PeerChange(connection, Optional.of(why), clock.millis()));
    }
  }

  /** Returns the time at which each connected peer came, in milliseconds since 1970. */
  Map<PublicKey, Long> connectedSinceMillis() {
    return Map.copyOf(sinceMillis);
  }
}
