package org.alphadelta.p2p.mesh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.p2p.budget.AddressRange;
import org.alphadelta.p2p.socket.RoundTrip;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.Scope;

/**
 * Limits the number of peer connections by deciding which connections keep a slot after a
 * handshake. The caller closes the evicted connections. The rules are:
 *
 * <ul>
 *   <li>If two nodes are connected twice for the same purpose, both nodes choose the same
 *       connection to keep. A new connection replaces a silent one, and a direct connection
 *       replaces a tunnel.
 *   <li>Committee members, their sentries and configured peers always get a slot, and may evict
 *       untrusted peers. If they need more than three quarters of the slots, the number of slots
 *       grows.
 *   <li>No validator gets more than {@link #MAX_PER_VALIDATOR} slots for one chain pair.
 *   <li>Some slots are reserved for joiners, which are nodes that still need the genesis.
 *   <li>An IP range or subnet may use only a fraction of the slots.
 *   <li>When all slots are taken, the oldest untrusted connection is evicted after a grace period,
 *       so that idle connections cannot lock others out.
 * </ul>
 *
 * @param self this node's key
 * @param limit the configured number of slots
 */
record ConnectionSlots(PublicKey self, int limit) {
  /**
   * The number of connections that a committee member or a configured peer gets even when the
   * connection limit is reached. Any number of nodes can use one validator key, so without this
   * limit a single committee member could take every connection slot.
   */
  static final int RESERVED_PER_VALIDATOR = 3;

  /** The most connections of one validator for one chain pair, even if slots are free. */
  static final int MAX_PER_VALIDATOR = 8;

  /**
   * The time after connecting during which an untrusted peer cannot lose its connection slot to
   * another untrusted peer.
   */
  static final long STAY_MILLIS = 10_000;

  static final long JOINER_STAY_MILLIS = 20_000;

  /** One eighth of the connection slots is reserved for nodes that still need the genesis. */
  private static final int JOINERS_PART = 8;

  /** A quarter of the configured slots, including those for joiners, is left to untrusted peers. */
  private static final int UNTRUSTED_PART = 4;

  /** Untrusted peers from one IP range get at most a quarter of the connection slots. */
  private static final int RANGE_PART = 4;

  /** Untrusted peers from one subnet get at most half of the connection slots. */
  private static final int NETWORK_PART = 2;

  /**
   * An established connection that counts, or is about to count, towards the connection limit.
   *
   * @param range the peer's IP range, which has a connection limit of its own. It is empty if no
   *     such limit applies: for outbound connections, and for the hosts of configured peers,
   *     trusted validators and committee members.
   */
  record Slot(PeerConnection connection, Optional<AddressRange> range, long sinceMillis) {
    private boolean isUntrusted() {
      return owner().isEmpty();
    }

    /** Returns the key for which the connection may use a reserved slot, if any. */
    private Optional<PublicKey> owner() {
      return switch (connection.peerClass()) {
        case MEMBER -> connection.account();
        case PINNED -> Optional.of(connection.nodeKey());
        case UNTRUSTED ->
            Optional.of(connection.nodeKey())
                .filter(sentry -> !connection.standing().role().namedBy().isEmpty());
      };
    }

    private boolean isJoiner() {
      return isUntrusted() && connection.inbound() && connection.scope() == Scope.BOOTSTRAP;
    }

    private boolean givesWay(long nowMillis) {
      return isUntrusted()
          && connection.inbound()
          && nowMillis - sinceMillis > (isJoiner() ? JOINER_STAY_MILLIS : STAY_MILLIS);
    }
  }

  /** A connection to close, with the reason. */
  record Eviction(PeerConnection connection, GoodbyeReason reason, String text) {}

  /**
   * The decision on a new connection.
   *
   * @param stays whether the new connection is kept
   * @param evictions the connections to close, in order, including the new connection if it is not
   *     kept
   */
  record Allocation(boolean stays, List<Eviction> evictions) {
    Allocation {
      evictions = List.copyOf(evictions);
    }
  }

  /**
   * Decides whether a new connection is kept, and which connections must be closed. {@code
   * newcomer.sinceMillis} must be the current time.
   */
  Allocation allocate(Slot newcomer, Collection<Slot> present) {
    List<Eviction> evictions = new ArrayList<>();
    Optional<Slot> twin = present.stream().filter(s -> isTwin(s, newcomer)).findFirst();
    if (twin.isPresent()) {
      Slot loser = replaces(newcomer.connection(), twin.get().connection()) ? twin.get() : newcomer;
      evictions.add(
          new Eviction(
              loser.connection(),
              GoodbyeReason.DUPLICATE,
              "another connection between these nodes exists"));
      if (loser.equals(newcomer)) {
        return new Allocation(false, evictions);
      }
    }
    List<Slot> others = present.stream().filter(s -> !twin.equals(Optional.of(s))).toList();
    if (newcomer.isUntrusted()) {
      return allocateToUntrusted(newcomer, others, evictions);
    }
    if (exceedsQuota(newcomer, others)) {
      Optional<Slot> dead =
          siblings(newcomer, others).filter(slot -> slot.connection().isLost()).findFirst();
      return taken(
          newcomer, dead, evictions, "another connection of this validator needs the slot");
    }
    if (hasFree(newcomer, others)) {
      return new Allocation(true, evictions);
    }
    boolean keepsJoiners = joiners(others) <= limit / JOINERS_PART;
    Optional<Slot> giving =
        ofItsOwner(newcomer, others) < RESERVED_PER_VALIDATOR
            ? others.stream()
                .filter(s -> !(s.isJoiner() && keepsJoiners))
                .filter(s -> s.isUntrusted() || ofItsOwner(s, others) > RESERVED_PER_VALIDATOR)
                .min(
                    Comparator.comparing((Slot s) -> !s.isUntrusted())
                        .thenComparing(Slot::isJoiner)
                        .thenComparing(Slot::sinceMillis))
            : Optional.empty();
    return taken(newcomer, giving, evictions, "a committee member needs the slot");
  }

  /** Returns whether the owner of a new connection already has all that it may have. */
  static boolean exceedsQuota(Slot newcomer, Collection<Slot> others) {
    return !newcomer.isUntrusted() && siblings(newcomer, others).count() >= MAX_PER_VALIDATOR;
  }

  private static Stream<Slot> siblings(Slot of, Collection<Slot> others) {
    return others.stream()
        .filter(
            slot ->
                slot.owner().equals(of.owner())
                    && slot.connection().pair().equals(of.connection().pair()));
  }

  private Allocation allocateToUntrusted(
      Slot newcomer, List<Slot> others, List<Eviction> evictions) {
    List<Slot> sameRange = rivals(newcomer, others, range -> range);
    if (sameRange.size() >= Math.max(1, limit / RANGE_PART)) {
      return taken(
          newcomer,
          oldest(sameRange, newcomer),
          evictions,
          "another peer at this address needs the slot");
    }
    List<Slot> sameNetwork = rivals(newcomer, others, AddressRange::network);
    if (sameNetwork.size() >= Math.max(1, limit / NETWORK_PART)) {
      return taken(
          newcomer,
          oldest(sameNetwork, newcomer),
          evictions,
          "another peer in this subnet needs the slot");
    }
    if (hasFree(newcomer, others)) {
      return new Allocation(true, evictions);
    }
    boolean keepsJoiners = !newcomer.isJoiner() && joiners(others) <= limit / JOINERS_PART;
    List<Slot> contested = others.stream().filter(s -> !(s.isJoiner() && keepsJoiners)).toList();
    return taken(newcomer, oldest(contested, newcomer), evictions, "another peer needs the slot");
  }

  /**
   * Returns the connections of untrusted peers that count against the same address limit as the new
   * connection. {@code shared} maps a peer's IP range to the unit that is limited: either the range
   * itself or its subnet.
   */
  private static List<Slot> rivals(
      Slot newcomer, List<Slot> others, Function<AddressRange, Object> shared) {
    Optional<Object> wanted = newcomer.range().map(shared);
    return others.stream()
        .filter(s -> s.isUntrusted() && s.range().isPresent())
        .filter(s -> s.range().map(shared).equals(wanted))
        .toList();
  }

  /**
   * Returns whether a connection slot is free for the new connection. Some slots are reserved for
   * inbound nodes that still need the genesis. An outbound connection may use those slots too,
   * because it may be this node's only connection to an honest peer.
   */
  private boolean hasFree(Slot newcomer, List<Slot> others) {
    long slots = Math.max(limit, reserved(newcomer, others) + limit / UNTRUSTED_PART);
    return others.size() < slots
        && (newcomer.isJoiner()
            || !newcomer.connection().inbound()
            || others.size() - joiners(others) < slots - limit / JOINERS_PART);
  }

  /** Returns the number of connections, including the new one, that have a reserved slot. */
  private static long reserved(Slot newcomer, List<Slot> others) {
    return Stream.concat(Stream.of(newcomer), others.stream())
        .flatMap(slot -> slot.owner().stream())
        .collect(Collectors.groupingBy(owner -> owner, Collectors.counting()))
        .values()
        .stream()
        .mapToLong(count -> Math.min(count, RESERVED_PER_VALIDATOR))
        .sum();
  }

  private static long joiners(List<Slot> slots) {
    return slots.stream().filter(Slot::isJoiner).count();
  }

  private static Optional<Slot> oldest(List<Slot> slots, Slot newcomer) {
    return slots.stream()
        .filter(s -> s.givesWay(newcomer.sinceMillis()))
        .min(Comparator.comparingLong(Slot::sinceMillis));
  }

  private static Allocation taken(
      Slot newcomer, Optional<Slot> giving, List<Eviction> evictions, String why) {
    evictions.add(
        giving
            .map(s -> new Eviction(s.connection(), GoodbyeReason.SLOT_NEEDED, why))
            .orElseGet(
                () ->
                    new Eviction(
                        newcomer.connection(),
                        GoodbyeReason.SLOT_NEEDED,
                        "all connection slots are taken")));
    return new Allocation(giving.isPresent(), evictions);
  }

  private static long ofItsOwner(Slot slot, List<Slot> among) {
    return among.stream().filter(s -> s.owner().equals(slot.owner())).count();
  }

  private static boolean isTwin(Slot one, Slot other) {
    PeerConnection second = other.connection();
    return one.connection().standsIn(second.nodeKey(), second.wanted(), second.inbound());
  }

  /**
   * Returns whether a new connection replaces an older connection to the same node. It does if the
   * older one is silent, because the peer would not dial while that connection works.
   *
   * <p>If both nodes dialed, both keep the connection from the node with the smaller node key.
   * Otherwise a working connection stays, so that two machines with one node key, or two addresses
   * of one node, do not evict each other in turn.
   *
   * <p>A node's new tunnel always replaces its earlier one. The relay of that one can hide its end,
   * and keep it from falling silent with data that it has held back.
   *
   * <p>Both ends follow a dialer's {@code LinkChoice}, unless both have just chosen a replacement.
   */
  private boolean replaces(PeerConnection newer, PeerConnection older) {
    boolean reopened = newer.isTunnel() && older.isTunnel() && newer.inbound() == older.inbound();
    boolean crossed =
        newer.inbound() != older.inbound()
            && older.standing().isReplacement()
            && older.standing().roundTrip().ageTicks() < RoundTrip.SLOW_TICKS;
    return older.standing().silence().isSuspect()
        || (newer.standing().isReplacement() && !crossed)
        || reopened
        || (newer.isTunnel() == older.isTunnel()
            ? isPreferred(newer) && !isPreferred(older)
            : older.isTunnel());
  }

  private boolean isPreferred(PeerConnection connection) {
    boolean smaller = self.compareTo(connection.nodeKey()) < 0;
    return smaller != connection.inbound();
  }
}
