package org.alphadelta.chaos.nodes.agent;

import org.alphadelta.chaos.behavior.Interceptor;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/** Takes every message of a node, and gives it to the behaviours on the host's thread. */
record Interception(NodeHost host, Interceptor behaviours) implements PeerInterceptor {
  @Override
  public void onPeerConnected(PeerConnection connection) {
    PeerInterceptor.disableCompactBlocks(connection);
    host.execute(
        () -> {
          host.loadTargetGenesisIfMissing(connection);
          host.connections().onOpened(connection);
        });
  }

  @Override
  public void onPeerDisconnected(PeerConnection connection, Departure why) {
    host.execute(() -> host.connections().onClosed(connection));
  }

  @Override
  public boolean interceptOutgoing(PeerConnection to, PeerMessage message, Runnable written) {
    host.execute(
        () -> {
          Transmission outgoing =
              new Transmission(host.name(), host.nameOf(to), host.pairOf(to), message);
          host.connections()
              .runWithCurrentConnection(to, written, () -> behaviours.onOutgoing(outgoing));
        });
    return true;
  }

  @Override
  public boolean interceptIncoming(PeerConnection.Received received) {
    if (received.message() instanceof CompactMessage.CompactBody) {
      received.acknowledge(); // the node then fetches the whole block, and the behaviours see it
      return true;
    }
    PeerConnection from = received.connection();
    host.execute(
        () -> {
          Transmission incoming =
              new Transmission(
                  host.nameOf(from), host.name(), host.pairOf(from), received.message());
          host.connections()
              .runWithCurrentConnection(from, () -> {}, () -> behaviours.onIncoming(incoming));
          received.acknowledge();
        });
    return true;
  }
}
