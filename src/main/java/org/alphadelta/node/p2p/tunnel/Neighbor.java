package org.alphadelta.node.p2p.tunnel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;

/** An established connection, as far as tunnels need to know it. Any thread may call it. */
public interface Neighbor {

  PublicKey nodeKey();

  boolean inbound();

  Optional<GenesisPairId> pair();

  /** Returns the connection that carries this one, if it runs through a tunnel. */
  Optional<Neighbor> relay();

  default boolean isTunnel() {
    return relay().isPresent();
  }

  /** Returns whether the connection is probably dead. */
  boolean isProbablyDead();

  /** Returns whether this is a slow connection, beside which other paths should be tried now. */
  boolean needsFasterPath();

  /**
   * Returns whether one end has dialed an address that the other does not claim, and for which it
   * has no configured key. Anybody may carry such a link, so it is the last resort.
   */
  boolean usesUnclaimedAddress();

  /** Returns whether this is an unclaimed link that a tunnel or a claimed link replaces now. */
  boolean isReplaceableByVouchedPath();

  /** Returns the peer's proven keys that count as members. */
  List<PublicKey> memberKeys();

  /** Returns the members whose signed endpoints name the peer as a sentry, if the peer agrees. */
  List<PublicKey> guardedMembers();

  /** Returns the names of the machines that name the peer as a sentry, if the peer agrees. */
  List<PublicKey> guardedMachines();

  /** Returns the names under which a tunnel reaches the peer: its member keys and machine names. */
  default Stream<PublicKey> names() {
    return memberKeys().stream()
        .flatMap(key -> Stream.of(key, TunnelMessage.machineName(key, nodeKey())));
  }

  /** Returns the member key for which a name stands, if it is one of the peer's {@link #names}. */
  default Optional<PublicKey> resolveName(PublicKey name) {
    return memberKeys().stream()
        .filter(key -> name.equals(key) || name.equals(TunnelMessage.machineName(key, nodeKey())))
        .findFirst();
  }

  /** Returns whether the operator has listed the peer in {@code adn.p2p.sentries}. */
  boolean isOwnSentry();

  /** Returns whether the operator has listed the peer in {@code adn.p2p.guarded-peers}. */
  boolean isPrivatePeer();

  /** Returns the routes that the peer announced last. */
  Routes routes();

  /** Sends a message. {@code written} runs later, once the socket has taken it. */
  void send(PeerMessage message, Runnable written);

  /** Charges CPU time to the peer's budget, even if the connection has closed. */
  void chargeCpu(long workNanos);

  /**
   * Returns the key under which the peer's work is counted: a member's key for the member and its
   * sentries, and a node key for the operator's own machines. Empty if the peer may not use
   * tunnels.
   */
  default Optional<PublicKey> quotaKey() {
    List<PublicKey> own = memberKeys();
    if (!own.isEmpty()) {
      return Optional.of(own.getFirst());
    }
    return isOwnSentry() || isPrivatePeer()
        ? Optional.of(nodeKey())
        : guardedMembers().stream().findFirst();
  }
}
