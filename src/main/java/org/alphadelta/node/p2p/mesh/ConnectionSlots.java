package org.alphadelta.node.p2p.mesh;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;

/**
 * Decides which of the open connections keep a slot. {@link #allocate} is a pure function of those
 * connections, their ages and their present owners. It does not know who owned a connection
 * earlier, and a new connection is only the youngest one. The result has these properties:
 *
 * <ol>
 *   <li>An <em>owner</em> is a validator with its sentries, or a configured peer. It keeps up to
 *       {@link #SHARE} connections for each chain pair, whatever others do, and no more.
 *   <li>Untrusted peers share the remaining slots, which are at least a quarter of the limit. An
 *       address and a subnet may each use only a part of them.
 *   <li>If the untrusted peers are too many, their largest group gives way. The older half of that
 *       group stays.
 *   <li>A node that a validator names as its sentry is untrusted until it agrees. Naming it can
 *       therefore never cost it its slot.
 * </ol>
 *
 * @param self this node's key
 * @param limit the configured number of slots
 */
record ConnectionSlots(PublicKey self, int limit) {

  /** The machines of a clustered validator of the usual size. */
  static final int MACHINES = 3;

  /**
   * The slots of one owner for one chain pair, or for the search for a genesis: for its machines,
   * for its sentries, and for a connection that replaces one of those.
   */
  static final int SHARE = MACHINES + Endpoint.MAX_SENTRIES + 1;

  /**
   * How long a named node needs no slot. A sentry agrees only after the handshake, so a full node
   * would otherwise turn it away first.
   */
  static final long AGREEMENT_MILLIS = 5_000;

  /** The time after which an untrusted peer gives way to a younger one of its group. */
  static final long STAY_MILLIS = 10_000;

  static final long JOINER_STAY_MILLIS = 20_000;

  /** A quarter of the configured slots is left to untrusted peers. */
  private static final int UNTRUSTED_PART = 4;

  /** Untrusted peers from one IP range get at most a quarter of the connection slots. */
  private static final int RANGE_PART = 4;

  /** Untrusted peers from one subnet get at most half of the connection slots. */
  private static final int NETWORK_PART = 2;

  /** A subnet or IP range with more than an eighth of the untrusted slots gives way first. */
  private static final int CROWD_PART = 8;

  /**
   * An established connection.
   *
   * @param range the IP range from which the peer has connected; empty if this node has dialed it
   */
  record Slot(PeerConnection connection, Optional<AddressRange> range, long sinceMillis) {

    private Optional<Object> subnet() {
      return range.map(AddressRange::subnet);
    }

    /** A tunnel's range is no real host, so advertising it must not lift the limit. */
    private boolean hasAddressLimit(Predicate<AddressRange> isKnownHost) {
      return connection.isTunnel() || range.filter(isKnownHost.negate()).isPresent();
    }

    private Kind kind() {
      if (!connection.inbound()) {
        return Kind.DIALED;
      }
      return connection.scope() == Scope.BOOTSTRAP ? Kind.JOINER : Kind.OBSERVER;
    }

    private boolean isPastMinimumStay(long nowMillis) {
      return nowMillis - sinceMillis > (kind() == Kind.JOINER ? JOINER_STAY_MILLIS : STAY_MILLIS);
    }
  }

  /** The kinds of untrusted connections. No kind can crowd out a smaller one. */
  private enum Kind {
    OBSERVER,
    /** A node that still needs the genesis. */
    JOINER,
    /** It may be this node's only connection to an honest peer. */
    DIALED
  }

  /** Why a connection gets no slot. */
  enum Cause {
    DUPLICATE("another connection between these nodes exists"),
    SHARE_USED("this validator and its sentries have too many connections"),
    RANGE_FULL("too many peers are connected from this address"),
    NETWORK_FULL("too many peers are connected from this subnet"),
    NODE_FULL("all connection slots are taken");

    private final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  /** A connection to close. */
  record Eviction(PeerConnection connection, Cause cause) {
    void close() {
      connection.close(
          cause == Cause.DUPLICATE ? GoodbyeReason.DUPLICATE : GoodbyeReason.SLOT_NEEDED,
          cause.text);
    }
  }

  /** The connections to close, and who has the slots after that. */
  record Allocation(List<Eviction> evictions, SlotUsage usage) {}

  /** A key's connections for one chain pair, or for the search for a genesis. */
  private record Purpose(PublicKey key, Optional<GenesisPairId> pair) {}

  /** What other threads may change about a connection, read once. */
  private record Claim(Slot slot, List<PublicKey> owners, boolean isLost, boolean isSentry) {
    static Claim of(Slot slot) {
      PeerConnection peer = slot.connection();
      PeerClass peerClass = peer.peerClass();
      List<PublicKey> owners =
          switch (peerClass) {
            case MEMBER -> peer.quotaKey().stream().toList();
            case PINNED -> List.of(peer.nodeKey());
            case UNTRUSTED -> peer.quotaKeysOfGuardedMembers();
          };
      return new Claim(slot, owners, peer.isProbablyDead(), peerClass == PeerClass.UNTRUSTED);
    }
  }

  /**
   * Returns the connections that get no slot. Without them, a second call evicts nothing.
   *
   * @param open all connections, oldest first
   * @param isKnownHost tests for the hosts of configured peers and validators, which have no limit
   *     for their address
   */
  Allocation allocate(List<Slot> open, Predicate<AddressRange> isKnownHost, long nowMillis) {
    List<Claim> claims = open.stream().map(Claim::of).toList();
    List<Eviction> evictions = new ArrayList<>();
    int reserved = allocateReservedSlots(claims, evictions);
    int room = Math.max(limit - reserved, limit / UNTRUSTED_PART);
    int maxPerOrigin = Math.max(1, room / CROWD_PART);
    List<Slot> untrusted = untrustedSlots(claims, nowMillis);

    List<Slot> limited = new ArrayList<>(untrusted);
    limited.removeIf(slot -> !slot.hasAddressLimit(isKnownHost));
    for (List<Slot> group : groupBy(limited, Slot::range)) {
      List<Slot> leaving =
          selectExcess(group, fractionOfLimit(RANGE_PART), maxPerOrigin, nowMillis);
      limited.removeAll(leaving);
      addEvictions(leaving, Cause.RANGE_FULL, untrusted, evictions);
    }
    for (List<Slot> group : groupBy(limited, Slot::subnet)) {
      addEvictions(
          selectExcess(group, fractionOfLimit(NETWORK_PART), maxPerOrigin, nowMillis),
          Cause.NETWORK_FULL,
          untrusted,
          evictions);
    }
    addEvictions(
        selectExcess(untrusted, room, maxPerOrigin, nowMillis),
        Cause.NODE_FULL,
        untrusted,
        evictions);
    return new Allocation(
        evictions,
        new SlotUsage(reserved, untrusted.size(), largestGroup(untrusted, Slot::subnet).size()));
  }

  /**
   * Gives the owners' connections their slots, and returns how many. Working connections come
   * before dead ones, and a validator's own before those of its sentries. A sentry of several
   * validators takes any of their shares, so that one of them cannot take it from the others.
   */
  private static int allocateReservedSlots(List<Claim> claims, List<Eviction> evictions) {
    Multiset<Purpose> used = HashMultiset.create();
    List<Claim> owned =
        claims.stream()
            .filter(claim -> !claim.owners().isEmpty())
            .sorted(Comparator.comparing(Claim::isLost).thenComparing(Claim::isSentry))
            .toList();
    for (Claim claim : owned) {
      PeerConnection peer = claim.slot().connection();
      claim.owners().stream()
          .map(owner -> new Purpose(owner, peer.pair()))
          .filter(share -> used.count(share) < SHARE)
          .findFirst()
          .ifPresentOrElse(used::add, () -> evictions.add(new Eviction(peer, Cause.SHARE_USED)));
    }
    return used.size();
  }

  /** Returns the connections without an owner, except one for each node that may yet agree. */
  private static List<Slot> untrustedSlots(List<Claim> claims, long nowMillis) {
    Set<Purpose> awaited = new HashSet<>();
    List<Slot> untrusted = new ArrayList<>();
    for (Claim claim : claims) {
      PeerConnection peer = claim.slot().connection();
      boolean mayAgree =
          !peer.standing().sentryRole().namedBy().isEmpty()
              && nowMillis - claim.slot().sinceMillis() < AGREEMENT_MILLIS;
      if (claim.owners().isEmpty()
          && !(mayAgree && awaited.add(new Purpose(peer.nodeKey(), peer.pair())))) {
        untrusted.add(claim.slot());
      }
    }
    return untrusted;
  }

  private static void addEvictions(
      List<Slot> leaving, Cause cause, List<Slot> untrusted, List<Eviction> evictions) {
    untrusted.removeAll(leaving);
    leaving.forEach(slot -> evictions.add(new Eviction(slot.connection(), cause)));
  }

  /**
   * Returns the untrusted connections that must leave so that at most {@code room} stay. A subnet
   * or IP range with more than {@code maxPerOrigin} gives way first.
   */
  private static List<Slot> selectExcess(
      List<Slot> rivals, int room, int maxPerOrigin, long nowMillis) {
    List<Slot> staying = new ArrayList<>(rivals);
    List<Slot> leaving = new ArrayList<>();
    while (staying.size() > room) {
      leaving.add(selectNextToEvict(staying, maxPerOrigin, nowMillis));
      staying.remove(leaving.getLast());
    }
    return leaving;
  }

  /**
   * Chooses from the largest group. Its older half stays, so that a wave of connections does not
   * wash out the peers that were there before. The younger half takes turns, so that idle
   * connections lock nobody out. If none has had its time, the youngest of the largest subnet goes.
   */
  private static Slot selectNextToEvict(List<Slot> rivals, int maxPerOrigin, long nowMillis) {
    List<Slot> crowd =
        oversizedGroupOrAll(
            oversizedGroupOrAll(rivals, Slot::subnet, maxPerOrigin), Slot::range, maxPerOrigin);
    List<Slot> group = largestGroup(crowd, slot -> Optional.of(slot.kind()));
    List<Slot> younger = group.subList((group.size() - 1) / 2, group.size());
    List<Slot> subnet = largestGroup(younger, Slot::subnet);
    return younger.stream()
        .filter(slot -> slot.isPastMinimumStay(nowMillis))
        .findFirst()
        .orElse((subnet.isEmpty() ? younger : subnet).getLast());
  }

  private static List<Slot> oversizedGroupOrAll(
      List<Slot> rivals, Function<Slot, Optional<?>> origin, int maxPerOrigin) {
    List<Slot> crowd = largestGroup(rivals, origin);
    return crowd.size() > maxPerOrigin ? crowd : rivals;
  }

  /** Returns the largest group. Of equal groups, it is the one with the youngest connection. */
  private static List<Slot> largestGroup(List<Slot> slots, Function<Slot, Optional<?>> key) {
    return groupBy(slots.reversed(), key).stream()
        .reduce(List.of(), (most, next) -> next.size() > most.size() ? next : most)
        .reversed();
  }

  /** Groups the slots that have a key, and keeps their order. */
  private static Collection<List<Slot>> groupBy(List<Slot> slots, Function<Slot, Optional<?>> key) {
    Map<Object, List<Slot>> groups = new LinkedHashMap<>();
    for (Slot slot : slots) {
      key.apply(slot)
          .ifPresent(of -> groups.computeIfAbsent(of, first -> new ArrayList<>()).add(slot));
    }
    return groups.values();
  }

  private int fractionOfLimit(int divisor) {
    return Math.max(1, limit / divisor);
  }

  /**
   * Returns the connection to close if a new one does the same as an open one. Both nodes choose
   * the same.
   */
  Optional<Eviction> findDuplicateToEvict(PeerConnection newer, List<PeerConnection> open) {
    return open.stream()
        .filter(older -> older.servesSamePurpose(newer.nodeKey(), newer.wanted(), newer.inbound()))
        .findFirst()
        .map(older -> new Eviction(shouldReplace(newer, older) ? older : newer, Cause.DUPLICATE));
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
  private boolean shouldReplace(PeerConnection newer, PeerConnection older) {
    boolean reopened = newer.isTunnel() && older.isTunnel() && newer.inbound() == older.inbound();
    boolean crossed =
        newer.inbound() != older.inbound()
            && older.standing().isReplacement()
            && older.standing().roundTrip().ageTicks() < RoundTrip.SLOW_TICKS;
    return older.standing().silence().isSilentEnoughToReplace()
        || (newer.standing().isReplacement() && !crossed)
        || reopened
        || (newer.isTunnel() == older.isTunnel()
            ? isDialedBySmallerKey(newer) && !isDialedBySmallerKey(older)
            : older.isTunnel());
  }

  private boolean isDialedBySmallerKey(PeerConnection connection) {
    boolean smaller = self.compareTo(connection.nodeKey()) < 0;
    return smaller != connection.inbound();
  }
}
