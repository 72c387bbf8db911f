package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.wire.HandshakeResult;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.Phase;
import org.alphadelta.wire.Side;

/** What is known about the other side of a connection: where it is and, once proven, who it is. */
final class RemotePeer {
  private final ConnectionOrigin origin;
  private final ActorRef<Peer.Command> peer;
  private Phase phase;

  /** Its streams read it too. */
  private volatile Optional<PeerConnection> connection = Optional.empty();

  RemotePeer(ConnectionOrigin origin, ActorRef<Peer.Command> peer) {
    this.origin = origin;
    this.peer = peer;
    this.phase = origin.side() == Side.DIALER ? Phase.DIALING : Phase.ACCEPTING;
  }

  String address() {
    return origin.address();
  }

  /** Of the conversation with it, which decides what it may send. */
  Phase phase() {
    return phase;
  }

  /** Present after the handshake. */
  Optional<PeerConnection> connection() {
    return connection;
  }

  /** Before the handshake everybody is a stranger. */
  PeerClass peerClass() {
    return connection.map(PeerConnection::peerClass).orElse(PeerClass.STRANGER);
  }

  /** Whether it is a stranger that this node did not dial. */
  boolean isUninvited() {
    return origin.side() == Side.LISTENER && peerClass() == PeerClass.STRANGER;
  }

  /** Whose account the connection uses. */
  CostOwner holder() {
    PeerClass current = peerClass();
    CostAccount account =
        switch (current) {
          case STRANGER -> origin.account();
          case PINNED -> CostAccount.single(connection.orElseThrow().nodeKey());
          case MEMBER ->
              CostAccount.single(connection.flatMap(PeerConnection::validator).orElseThrow());
        };
    return new CostOwner(current, account, peer);
  }

  /** The handshake is complete. */
  PeerConnection proven(HandshakeResult shaken) {
    phase = shaken.scope().phase();
    PeerConnection proven =
        new PeerConnection(
            peer,
            shaken.nodeKey(),
            shaken.validatorKey(),
            shaken.wanted(),
            shaken.scope(),
            origin.side() == Side.LISTENER,
            origin.address(),
            new PeerClassification(
                PeerClass.STRANGER,
                origin instanceof ConnectionOrigin.Listened from
                    ? Optional.of(from.range())
                    : Optional.empty()));
    proven.standing().announces(shaken.peer().activation());
    connection = Optional.of(proven);
    return proven;
  }
}
