package org.alphadelta.node.p2p.mesh;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;

/**
 * The established connections of {@link Peers}. Classifies each as keys, endpoints and committees
 * change, and then closes those for which {@link ConnectionSlots} has no room.
 */
final class OpenConnections {
  /** Untrusted peers behind tunnels have no known address, and share the slots of one range. */
  private static final Optional<AddressRange> TUNNEL_RANGE = AddressRange.ofLiteral("0.0.0.0");

  private static final int MAX_TIMINGS = 1_024;

  /** How long the node reports that it was full. */
  private static final long FULL_MILLIS = 60_000;

  private record Full(SlotUsage usage, long atMillis) {}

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

  private Optional<Full> lastFull = Optional.empty();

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
  boolean hasDirectConnection(ListenAddress address) {
    Optional<PublicKey> node = book.nodeAt(address);
    return all().stream()
        .anyMatch(
            c -> !c.isProbablyDead() && !c.isTunnel() && node.equals(Optional.of(c.nodeKey())));
  }

  /** Gives a new connection a slot, or closes it. Returns whether it stays open. */
  boolean admitOrClose(PeerConnection connection) {
    book.updateClassification(connection, connection.keys().stream());
    if (forceReconnectIfNewHost(connection)) {
      return false;
    }
    ConnectionSlots.Slot slot =
        new ConnectionSlots.Slot(
            connection,
            connection.isTunnel() ? TUNNEL_RANGE : connection.standing().range(),
            nowMillis());
    List<ConnectionSlots.Slot> candidates = new ArrayList<>(slots());
    candidates.add(slot);
    List<ConnectionSlots.Eviction> evictions = new ArrayList<>();
    slots.findDuplicateToEvict(connection, all()).ifPresent(evictions::add);
    candidates.removeIf(candidate -> isAmong(candidate.connection(), evictions));
    evictions.addAll(planEvictions(candidates));
    boolean stays = !isAmong(connection, evictions);
    if (stays) {
      // Before the evictions, so that a peer whose connection is replaced does not leave.
      roster.onConnectionOpened(connection);
    }
    evict(evictions);
    if (!stays) {
      return false;
    }
    connections.put(connection.peer(), slot);
    if (connection.pair().isPresent() && connection.peerClass() != PeerClass.UNTRUSTED) {
      RoundTrip trip = connection.standing().roundTrip();
      timings.get(connection.nodeKey()).ifPresent(trip::inheritSlownessScore);
      timings.put(connection.nodeKey(), trip);
    }
    return true;
  }

  /** Frees a connection's slot. Returns empty if it had none. */
  Optional<PeerConnection> remove(ActorRef<Peer.Command> peer) {
    return Optional.ofNullable(connections.remove(peer)).map(ConnectionSlots.Slot::connection);
  }

  /** Returns who had the slots, if a peer has found none within the last minute. */
  Optional<SlotUsage> usageIfRecentlyFull() {
    return lastFull.filter(full -> nowMillis() - full.atMillis() < FULL_MILLIS).map(Full::usage);
  }

  /** A peer can prove keys without end, so only a change of its owner costs an allocation. */
  void onKeyProven(PeerConnection connection, PublicKey key) {
    Optional<PublicKey> earlier = connection.firstMemberKey();
    reclassify(connection, Stream.concat(Stream.of(key), connection.keys().stream()));
    if (!earlier.equals(connection.firstMemberKey())) {
      reallocateSlots();
    }
    if (isOpen(connection)) {
      sendMembershipVerdict(connection);
    }
  }

  /** Classifies a node again because it may have become, or ceased to be, a configured peer. */
  void reclassifyNode(PublicKey node) {
    all().stream()
        .filter(c -> c.nodeKey().equals(node))
        .forEach(c -> reclassify(c, c.keys().stream()));
    reallocateSlots();
  }

  void onMembersChanged() {
    List<PeerConnection> changed = new ArrayList<>();
    for (PeerConnection connection : all()) {
      boolean wasMember = connection.firstMemberKey().isPresent();
      reclassify(connection, connection.keys().stream());
      if (wasMember != connection.firstMemberKey().isPresent()) {
        changed.add(connection);
      }
    }
    hosts.refresh(nowMillis());
    reallocateSlots();
    changed.stream().filter(this::isOpen).forEach(OpenConnections::sendMembershipVerdict);
  }

  void onEndpointsChanged() {
    all().forEach(book::updateSentryRole);
    reallocateSlots();
  }

  /**
   * Follows the sentries that have agreed or withdrawn since the last call, and asks new ones to
   * reconnect to the members' thread. A peer can change its mind with every frame, so this is
   * polled.
   */
  void reallocateAndReconnectNewSentries() {
    reallocateSlots();
    all().stream()
        .filter(peer -> peer.firstMemberKey().isEmpty())
        .forEach(this::forceReconnectIfNewHost);
  }

  /** Tells a peer that has a validator key whether it counts as a member here. */
  static void sendMembershipVerdict(PeerConnection connection) {
    if (!connection.keys().isEmpty()) {
      Verdict verdict =
          connection.firstMemberKey().isPresent() ? Verdict.MEMBER : Verdict.NO_MEMBER;
      PeerInterceptor.transmit(connection, new PeerMessage.Recognition(verdict), () -> {});
    }
  }

  private boolean isOpen(PeerConnection connection) {
    return connections.containsKey(connection.peer());
  }

  private void reclassify(PeerConnection connection, Stream<PublicKey> proven) {
    if (!isOpen(connection)) {
      return;
    }
    boolean wasMember = connection.firstMemberKey().isPresent();
    book.updateClassification(connection, proven);
    if (!wasMember
        && connection.firstMemberKey().isPresent()
        && forceReconnectIfNewHost(connection)) {
      listener.evicted().accept(connection.peer()); // or its next connection is a duplicate
    }
  }

  private void reallocateSlots() {
    evict(planEvictions(List.copyOf(slots())));
  }

  /** Returns the connections that get no slot, and notes the reasons for the operator. */
  private List<ConnectionSlots.Eviction> planEvictions(List<ConnectionSlots.Slot> candidates) {
    ConnectionSlots.Allocation allocation =
        slots.allocate(candidates, hosts::isConfiguredOrAdvertised, nowMillis());
    for (ConnectionSlots.Eviction eviction : allocation.evictions()) {
      if (eviction.cause() == ConnectionSlots.Cause.SHARE_USED) {
        eviction.connection().quotaKey().map(CostOwner::validator).ifPresent(listener.overQuota());
      } else if (eviction.cause() == ConnectionSlots.Cause.NODE_FULL) {
        lastFull = Optional.of(new Full(allocation.usage(), nowMillis()));
      }
    }
    return allocation.evictions();
  }

  private static boolean isAmong(
      PeerConnection connection, List<ConnectionSlots.Eviction> evictions) {
    return evictions.stream().anyMatch(eviction -> eviction.connection().equals(connection));
  }

  /** Asks a member or a sentry to reconnect if it shares the thread of untrusted peers. */
  private boolean forceReconnectIfNewHost(PeerConnection connection) {
    boolean moves = hosts.tryAddHost(connection, nowMillis());
    if (moves) {
      connection.close(GoodbyeReason.SLOT_NEEDED, "reconnect to be served as a committee member");
    }
    return moves;
  }

  private void evict(List<ConnectionSlots.Eviction> evictions) {
    for (ConnectionSlots.Eviction eviction : evictions) {
      eviction.close();
      listener.evicted().accept(eviction.connection().peer());
    }
  }

  private long nowMillis() {
    return settings.ticks().millis();
  }
}
