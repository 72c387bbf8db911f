package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.ListenAddress;

/** A fact about its connection that a {@link Peer} reports to the actor that started it. */
public sealed interface PeerReport {
  /** A peer's handshake is complete. */
  record Established(PeerConnection connection) implements PeerReport {}

  /** A peer has proven a validator key after its handshake. */
  record KeyProven(PeerConnection connection, PublicKey key) implements PeerReport {}

  /** A peer has said, for the first time on this connection, that this node is a member. */
  record Recognized(PeerConnection connection) implements PeerReport {}

  /** A connection's socket has closed, but some of its messages are still being handled. */
  record HungUp(ActorRef<Peer.Command> peer) implements PeerReport {}

  /**
   * A peer refused this node's handshake because it does not have the requested chains. It sent
   * these upgrade certificates as an explanation.
   */
  record RefusedWith(List<UpgradeCertificate> certificates) implements PeerReport {}

  /**
   * One of this node's sentries lacks the requested chains. {@code held} names those that it runs,
   * if any.
   */
  record SentryElsewhere(ListenAddress address, Optional<GenesisPairId> held)
      implements PeerReport {}

  /**
   * The node at this address refused the handshake because it has been upgraded to another network,
   * for example from testnet to mainnet.
   */
  record MovedToLaterNetwork(ListenAddress address) implements PeerReport {}

  /**
   * A dial has ended before its handshake was complete. {@code reason} is for the operator. {@code
   * foreign} says what the node runs, if it has refused this node's network or genesis.
   */
  record DialFailed(ListenAddress address, String reason, Optional<ForeignChain> foreign)
      implements PeerReport {}

  /** A dial was given up, because it has led to a node that is already connected. */
  record AlreadyConnected(ListenAddress address, PublicKey node) implements PeerReport {}

  /**
   * A dial of a learned address was given up, because the node there does not claim the address.
   */
  record Misled(ListenAddress address, PublicKey node) implements PeerReport {}

  /** This node has answered its own dial of {@code address}, which resolved to {@code remote}. */
  record ReachedItself(ListenAddress address, SocketAddress remote) implements PeerReport {}

  record Ban(ConnectionOrigin origin) implements PeerReport {}
}
