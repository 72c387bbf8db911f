package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.wire.HandshakeResult;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Phase;
import org.alphadelta.protocol.wire.Side;

/** The remote side of a connection: its address and, after the handshake, its identity. */
final class RemotePeer {
  private final ConnectionOrigin origin;
  private final ActorRef<Peer.Command> peer;
  private Phase phase;

  private Optional<PeerConnection> connection = Optional.empty();

  RemotePeer(ConnectionOrigin origin, ActorRef<Peer.Command> peer) {
    this.origin = origin;
    this.peer = peer;
    this.phase = origin.side() == Side.DIALER ? Phase.DIALING : Phase.ACCEPTING;
  }

  ConnectionOrigin origin() {
    return origin;
  }

  String address() {
    return origin.address();
  }

  /** Returns the protocol phase, which determines the frames that the peer may send. */
  Phase phase() {
    return phase;
  }

  /** Returns the established connection, or empty before the handshake is complete. */
  Optional<PeerConnection> connection() {
    return connection;
  }

  /** Returns the peer's trust level. Every peer is untrusted until its handshake is complete. */
  PeerClass peerClass() {
    return connection.map(PeerConnection::peerClass).orElse(PeerClass.UNTRUSTED);
  }

  /** Returns a test for whether consensus waits for this peer's block. Any thread may run it. */
  BooleanSupplier blockAwaitedCheck() {
    return connection
        .<BooleanSupplier>map(open -> open.standing()::isBlockAwaited)
        .orElse(() -> false);
  }

  /** Returns whether the peer is this node's sentry, or the validator that this node guards. */
  boolean isOwnSentryOrPrivatePeer() {
    return connection.filter(open -> open.isOwnSentry() || open.isPrivatePeer()).isPresent();
  }

  /** Returns whether the peer is another validator, or a sentry that shares its budget. */
  boolean isOtherValidatorOrItsSentry() {
    return connection.flatMap(PeerConnection::quotaKey).isPresent() && !isOwnSentryOrPrivatePeer();
  }

  /** Returns whether this is an untrusted inbound peer. */
  boolean isUntrustedInbound() {
    return origin.side() == Side.LISTENER && peerClass() == PeerClass.UNTRUSTED;
  }

  /**
   * Identifies the budget to which this connection's CPU and memory use is charged. An untrusted
   * peer is charged by address, a configured peer by node key, and a committee member and its
   * sentries by validator key.
   */
  CostOwner costOwner() {
    Optional<PublicKey> account = connection.flatMap(PeerConnection::quotaKey);
    if (account.isPresent()) {
      return CostOwner.validator(account.get());
    }
    return peerClass() == PeerClass.UNTRUSTED
        ? new CostOwner(PeerClass.UNTRUSTED, origin.costAccount())
        : new CostOwner(PeerClass.PINNED, CostAccount.single(connection.orElseThrow().nodeKey()));
  }

  /** Records the completed handshake and returns the established connection. */
  PeerConnection createConnectionFromHandshake(HandshakeResult shaken) {
    phase = shaken.scope().phase();
    PeerConnection proven =
        new PeerConnection(
            peer,
            shaken.nodeKey(),
            shaken.wanted(),
            shaken.scope(),
            origin.side() == Side.LISTENER,
            origin.address(),
            new PeerClassification(
                PeerClass.UNTRUSTED,
                shaken.validatorKeys(),
                origin instanceof ConnectionOrigin.Listened from
                    ? Optional.of(from.range())
                    : Optional.empty()));
    proven
        .standing()
        .setRelayAndAddress(
            origin instanceof ConnectionOrigin.Tunneled tunnel
                ? Optional.of(tunnel.relay())
                : Optional.empty(),
            shaken.peer().listen());
    proven.standing().setAnnouncedActivationHeight(shaken.peer().activation());
    connection = Optional.of(proven);
    return proven;
  }
}
