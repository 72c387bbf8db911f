package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.node.p2p.socket.SocketLoop;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.Wanted;

/**
 * An established connection to another node. It is used either for one pair of Alpha and Delta
 * chains, or by a joining node to search for a genesis.
 */
public record PeerConnection(
    ActorRef<Peer.Command> peer,
    PublicKey nodeKey,
    Wanted wanted,
    Scope scope,
    boolean inbound,
    String address,
    PeerClassification standing)
    implements Neighbor {

  /** Hashes only the actor reference, which is unique per connection and fast to hash. */
  @Override
  public int hashCode() {
    return peer.hashCode();
  }

  /**
   * Returns the peer's current trust level: committee member, configured peer or untrusted peer.
   */
  public PeerClass peerClass() {
    return standing.rank().peerClass();
  }

  /**
   * Returns the validator keys that the peer has proven. It has several around a rotation, and
   * anybody can prove some key.
   */
  public List<PublicKey> keys() {
    return standing.rank().keys();
  }

  /** Returns the peer's keys that count as {@code Members}, with the one that Alpha names first. */
  @Override
  public List<PublicKey> memberKeys() {
    return standing.rank().memberKeys();
  }

  /** A member could otherwise name any node, and throttle it by using up their common budget. */
  @Override
  public List<PublicKey> guardedMembers() {
    List<PublicKey> namedBy = standing.sentryRole().namedBy();
    return namedBy.isEmpty()
        ? namedBy
        : namedBy.stream().filter(routes().guarded()::contains).toList();
  }

  @Override
  public List<PublicKey> guardedMachines() {
    return standing.sentryRole().machines().stream().filter(routes().guarded()::contains).toList();
  }

  /** Returns the accounts of the validators in {@link #guardedMembers}. */
  public List<PublicKey> quotaKeysOfGuardedMembers() {
    return guardedMembers().stream().map(standing::quotaOwnerOf).toList();
  }

  /** A validator has one account also while it has several keys. */
  @Override
  public Optional<PublicKey> quotaKey() {
    return Neighbor.super.quotaKey().map(standing::quotaOwnerOf);
  }

  @Override
  public boolean isOwnSentry() {
    return standing.sentryRole().isOwnSentry();
  }

  @Override
  public boolean isPrivatePeer() {
    return standing.sentryRole().isPrivatePeer();
  }

  @Override
  public TunnelMessage.Routes routes() {
    return standing.routes();
  }

  @Override
  public Optional<Neighbor> relay() {
    return standing.relay();
  }

  /** Returns whether the connection depends on a relay that is no sentry of either end. */
  public boolean usesThirdPartyRelay() {
    return standing
        .relay()
        .map(relay -> relay.isOwnSentry() ? relay.routes().near() : relay.guardedMembers())
        .filter(served -> Collections.disjoint(served, keys()))
        .isPresent();
  }

  /** Returns the key under which the peer belongs to this committee, if any. */
  public Optional<PublicKey> keyIn(Committee committee) {
    for (PublicKey key : keys()) { // no stream: this runs for every vote
      if (committee.contains(key)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /** Returns the first of the {@link #memberKeys}. */
  public Optional<PublicKey> firstMemberKey() {
    return memberKeys().stream().findFirst();
  }

  /** Returns the validator key by which to show the peer, even if it is no member. */
  public Optional<PublicKey> firstValidatorKey() {
    return keys().stream().findFirst();
  }

  public void send(PeerMessage message) {
    send(new SharedFrame(message));
  }

  public void send(SharedFrame frame) {
    peer.tell(new Peer.Send(frame, Optional.empty()));
  }

  /**
   * Sends a message to the peer. Once the message has been written to the socket, the actor {@code
   * to} receives {@code written}. If the connection closes first, the actor receives only {@link
   * Closed}.
   *
   * <p>Actors that answer requests wait for {@code written} before they build the next response. A
   * peer that does not read therefore ties up the memory of only one response.
   */
  public <T> void send(PeerMessage message, ActorRef<T> to, T written) {
    send(message, () -> to.tell(written));
  }

  @Override
  public void send(PeerMessage message, Runnable written) {
    peer.tell(new Peer.Send(new SharedFrame(message), Optional.of(written)));
  }

  /** Pings the peer. {@code answered} runs at most once, on another thread, and must not block. */
  public void ping(Runnable answered) {
    peer.tell(new Peer.Probe(answered));
  }

  /** Sends a message to several peers and encodes it only once. */
  public static void broadcast(Collection<PeerConnection> to, PeerMessage message) {
    broadcast(to, new SharedFrame(message));
  }

  public static void broadcast(Collection<PeerConnection> to, SharedFrame frame) {
    Peer.Send send = new Peer.Send(frame, Optional.empty());
    SocketLoop.runWithDeferredWakeups(() -> to.forEach(connection -> connection.peer().tell(send)));
  }

  @Override
  public void chargeCpu(long workNanos) {
    standing.chargeCpu(workNanos);
  }

  /** Sends a goodbye and closes the connection. */
  public void close(GoodbyeReason reason, String text) {
    standing.recordDeparture(Departure.byThisNode(reason));
    peer.tell(new Peer.Close(reason, text));
  }

  /**
   * Returns whether this connection is probably dead. A connection for the genesis search never
   * counts as lost, because it may be idle.
   */
  @Override
  public boolean isProbablyDead() {
    return pair().isPresent() && standing.silence().isProbablyDead();
  }

  /** A replacement stays for a minute, because no path is quick if a machine is overloaded. */
  boolean isPastReplacementCooldown() {
    return !standing.isReplacement() || standing.roundTrip().ageTicks() >= RoundTrip.MINUTE_TICKS;
  }

  /** Returns whether this connection is slow, and any prompt path may replace it now. */
  boolean isReplaceableByAnyPath() {
    RoundTrip trip = standing.roundTrip();
    return trip.isSlow()
        && trip.ageTicks() >= RoundTrip.SLOW_TICKS
        && (isPastReplacementCooldown() || usesUnclaimedAddress());
  }

  /**
   * Returns whether pings time this link. A peer may cease to be a member or a sentry while its
   * link is slow, and only further pings can show that the link has recovered.
   */
  boolean measuresRoundTrip() {
    return isTunnel()
        || (pair().isPresent() && quotaKey().isPresent())
        || standing.roundTrip().isSlow();
  }

  @Override
  public boolean needsFasterPath() {
    return isReplaceableByAnyPath() && standing.roundTrip().isPathSearchDue();
  }

  @Override
  public boolean usesUnclaimedAddress() {
    return standing.isAddressUnclaimedByPeer() && pair().isPresent() && quotaKey().isPresent();
  }

  /** A link that has replaced a slow path does not give way to the same path at once. */
  @Override
  public boolean isReplaceableByVouchedPath() {
    return usesUnclaimedAddress() && isPastReplacementCooldown();
  }

  @Override
  public Optional<GenesisPairId> pair() {
    return wanted.pairId();
  }

  /**
   * Returns whether this connection does what one with these properties would do. A connection for
   * chains serves both ends. One for the search of a genesis serves only its dialer, so two nodes
   * that search need two.
   */
  public boolean servesSamePurpose(PublicKey node, Wanted asked, boolean isInbound) {
    return nodeKey.equals(node)
        && wanted.equals(asked)
        && (pair().isPresent() || inbound == isInbound);
  }

  /** Returns the peer's node key in hex, which identifies it in consensus and in logs. */
  public String name() {
    return nodeKey.hex();
  }

  /**
   * Returns the account that pays for this peer's queued work. A validator's connections and
   * sentries have the same. Node keys cost nothing, so an untrusted inbound peer pays by address.
   */
  public CostAccount costAccount() {
    Optional<PublicKey> validator = quotaKey();
    return standing
        .range()
        .filter(range -> validator.isEmpty() && peerClass() == PeerClass.UNTRUSTED)
        .map(AddressRange::costAccount)
        .orElseGet(() -> CostAccount.single(validator.orElse(nodeKey)));
  }

  /** An event of a connection, sent to each {@link Recipient}. */
  public sealed interface Event extends LocalMessage {
    PeerConnection connection();
  }

  public record Opened(PeerConnection connection) implements Event {}

  public record Closed(PeerConnection connection) implements Event {}

  /**
   * A message from the peer. The recipient must call {@link #acknowledge} when it has finished with
   * the message, which for a request means after the response is sent. The node stops reading from
   * a peer with too many unhandled messages, so no peer can flood a mailbox.
   *
   * @param delivery the message's sequence number on this connection
   * @param bytes the length of the message's frame
   */
  public record Received(PeerConnection connection, PeerMessage message, long delivery, int bytes)
      implements Event {
    /** Charges the peer for a response that this node had no use for, and has not verified. */
    public void chargeAsUseless() {
      connection.chargeCpu(Cost.decodingNanos(bytes));
    }

    /** Charges the peer for a response that has failed its checks. */
    public void chargeAsInvalid() {
      connection.chargeCpu(Cost.verifyingNanos(bytes));
    }

    /**
     * Lets the connection read on although this message stays unhandled for long. Its memory stays
     * charged to the peer, and the recipient must limit how many it sets aside.
     */
    public void setAside() {
      connection.peer().tell(new Peer.SetAside(delivery));
    }

    public void acknowledge() {
      if (!connection.standing().handledDeliveries().addIfCollecting(delivery)) {
        connection.peer().tell(new Peer.Handled(delivery));
      }
    }
  }
}
