package org.alphadelta.p2p.mesh;

import akka.actor.typed.ActorRef;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.p2p.Peer;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.p2p.PeerInterceptor;
import org.alphadelta.p2p.PeerSettings;
import org.alphadelta.p2p.budget.AddressRange;
import org.alphadelta.p2p.budget.CostOwner;
import org.alphadelta.p2p.socket.RoundTrip;
import org.alphadelta.runtime.BoundedMap;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.PeerMessage.Recognition.Verdict;

/**
 * The established connections of {@link Peers}. Classifies each as the committee changes, and
 * closes those for which {@link ConnectionSlots} has no room.
 */
final class OpenConnections {
  /** Untrusted peers behind tunnels have no known address, and share the slots of one range. */
  private static final Optional<AddressRange> TUNNEL_RANGE = AddressRange.ofLiteral("0.0.0.0");

  private static final int MAX_TIMINGS = 1_024;

  private final PeerSettings settings;
  private final AddressBook book;
  private final KnownHosts hosts;
  private final PeerRoster roster;

  private final Listener listener;
  private final ConnectionSlots slots;
  private final Map<ActorRef<Peer.Command>, ConnectionSlots.Slot> connections =
      new LinkedHashMap<>();

  /** The timing of the newest link to each trusted peer, by node key, even if it has closed. */
  private final BoundedMap<PublicKey, RoundTrip> timings = new BoundedMap<>(MAX_TIMINGS);

  /**
   * Hears of the connections that get no slot.
   *
   * @param evicted receives each one that is closed, and must {@link #remove} it
   * @param overQuota receives each validator that opens more than it may have
   */
  record Listener(Consumer<ActorRef<Peer.Command>> evicted, Consumer<CostOwner> overQuota) {}

  OpenConnections(
      PeerSettings settings,
      AddressBook book,
      KnownHosts hosts,
      PeerRoster roster,
      Listener listener) {
    this.settings = settings;
    this.book = book;
    this.hosts = hosts;
    this.roster = roster;

    this.listener = listener;
    this.slots = new ConnectionSlots(settings.nodeKey(), settings.maxPeers());
  }

  List<PeerConnection> all() {
    return connections.values().stream().map(ConnectionSlots.Slot::connection).toList();
  }

  Collection<ConnectionSlots.Slot> slots() {
    return connections.values();
  }

  /** Returns whether a direct connection leads to the node at this address. */
  boolean isReached(ListenAddress address) {
    Optional<PublicKey> node = book.nodeAt(address);
    return all().stream()
        .anyMatch(c -> !c.isLost() && !c.isTunnel() && node.equals(Optional.of(c.nodeKey())));
  }

  /** Gives a new connection a slot, or closes it. Returns whether it stays open. */
  boolean admit(PeerConnection connection) {
    book.classify(connection, connection.keys().stream());
    if (movesToMembersThread(connection)) {
      return false;
    }
    ConnectionSlots.Slot slot = slot(connection);
    ConnectionSlots.Allocation allocation = allocate(slot);
    if (allocation.stays()) {
      // Before the evictions, so that a peer whose connection is replaced does not leave.
      roster.opened(connection);
    }
    evict(allocation);
    if (!allocation.stays()) {
      return false;
    }
    connections.put(connection.peer(), slot);
    if (connection.pair().isPresent() && connection.peerClass() != PeerClass.UNTRUSTED) {
      RoundTrip trip = connection.standing().roundTrip();
      timings.get(connection.nodeKey()).ifPresent(trip::succeed);
      timings.put(connection.nodeKey(), trip);
    }
    return true;
  }

  /** Frees a connection's slot. Returns empty if it had none. */
  Optional<PeerConnection> remove(ActorRef<Peer.Command> peer) {
    return Optional.ofNullable(connections.remove(peer)).map(ConnectionSlots.Slot::connection);
  }

  void keyProven(PeerConnection connection, PublicKey key) {
    if (reclassify(connection, Stream.concat(Stream.of(key), connection.keys().stream()))) {
      recognize(connection);
    }
  }

  /** Classifies a node again because it may have become, or ceased to be, a configured peer. */
  void identified(PublicKey node) {
    all().stream()
        .filter(c -> c.nodeKey().equals(node))
        .forEach(c -> reclassify(c, c.keys().stream()));
  }

  void membersChanged() {
    for (PeerConnection connection : all()) {
      boolean wasMember = connection.member().isPresent();
      if (reclassify(connection, connection.keys().stream())
          && wasMember != connection.member().isPresent()) {
        recognize(connection);
      }
    }
  }

  /** Asks the peers that have turned out to be sentries to reconnect to the members' thread. */
  void moveSentries() {
    all().stream().filter(peer -> peer.member().isEmpty()).forEach(this::movesToMembersThread);
  }

  /** Tells a peer that has a validator key whether it counts as a member here. */
  static void recognize(PeerConnection connection) {
    if (!connection.keys().isEmpty()) {
      Verdict verdict = connection.member().isPresent() ? Verdict.MEMBER : Verdict.NO_MEMBER;
      PeerInterceptor.transmit(connection, new PeerMessage.Recognition(verdict), () -> {});
    }
  }

  /**
   * Classifies an open connection again. It competes for its slot in its new class. Returns whether
   * the connection stays open.
   */
  private boolean reclassify(PeerConnection connection, Stream<PublicKey> proven) {
    if (!connections.containsKey(connection.peer())) {
      return false;
    }
    boolean wasMember = connection.member().isPresent();
    book.classify(connection, proven);
    if (wasMember == connection.member().isPresent()) {
      return true;
    }
    if (!wasMember && movesToMembersThread(connection)) {
      listener.evicted().accept(connection.peer()); // or its next connection is a duplicate
      return false;
    }
    hosts.renew(now());
    ConnectionSlots.Slot slot = slot(connection);
    ConnectionSlots.Allocation allocation = allocate(slot);
    connections.put(connection.peer(), slot);
    evict(allocation);
    return allocation.stays();
  }

  private ConnectionSlots.Allocation allocate(ConnectionSlots.Slot slot) {
    List<ConnectionSlots.Slot> others =
        slots().stream().filter(other -> !other.connection().equals(slot.connection())).toList();
    if (ConnectionSlots.exceedsQuota(slot, others)) {
      slot.connection().account().map(CostOwner::validator).ifPresent(listener.overQuota());
    }
    return slots.allocate(slot, others);
  }

  /** Asks a member or a sentry to reconnect if it shares the thread of untrusted peers. */
  private boolean movesToMembersThread(PeerConnection connection) {
    boolean moves = hosts.learn(connection, now());
    if (moves) {
      connection.close(GoodbyeReason.SLOT_NEEDED, "reconnect to be served as a committee member");
    }
    return moves;
  }

  private ConnectionSlots.Slot slot(PeerConnection connection) {
    return new ConnectionSlots.Slot(
        connection,
        connection.isTunnel()
            ? TUNNEL_RANGE
            : connection.standing().range().filter(r -> !hosts.isNamed(r)),
        now());
  }

  private void evict(ConnectionSlots.Allocation allocation) {
    for (ConnectionSlots.Eviction eviction : allocation.evictions()) {
      PeerConnection leaving = eviction.connection();
      leaving.close(eviction.reason(), eviction.text());
      listener.evicted().accept(leaving.peer());
    }
  }

  private long now() {
    return settings.ticks().millis();
  }
}
