package org.alphadelta.node.p2p.tunnel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.tunnel.Neighbors.Distance;
import org.alphadelta.node.p2p.tunnel.Neighbors.Route;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.RateLimiter;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;

/**
 * Opens a tunnel to each member that has no connection to this node, or only a slow or unclaimed
 * one, and exchanges routes with the neighbors. Offers are unproven, so the relay with the fewest
 * failures is tried next. An honest relay is thus reached after at most a few tries of each
 * dishonest one. Not thread-safe.
 *
 * <p>The first tunnel to a member leads to any of its machines, which relays of every release
 * understand. The other machines are then sought by their names.
 */
public final class TunnelPlan {

  /** How long a direct dial or a sentry gets before a third party is asked to relay. */
  static final long DETOUR_AFTER_MILLIS = 2_000;

  /**
   * The end with the larger key waits this much longer, so that usually only one end opens a
   * tunnel.
   */
  static final long YIELD_MILLIS = 1_000;

  /** The time for a round trip on a sentry's first try. */
  private static final Duration SENTRY_PATIENCE = Duration.ofSeconds(3);

  /** A third party gets less, because it may use all of that time to make proposals late. */
  private static final Duration DETOUR_PATIENCE = Duration.ofSeconds(1);

  /** The time for a handshake, besides two round trips. */
  private static final long HANDSHAKE_MILLIS = 3_000;

  /** All failures are forgotten once the member has been connected for this long. */
  static final long FORGIVE_MILLIS = 60_000;

  private static final int MAX_DOUBLINGS = 4;
  private static final long FIRST_BACKOFF_MILLIS = 250;
  private static final long LONGEST_BACKOFF_MILLIS = 5_000;

  /** A route is preferred to the next longer kind until it has failed this much more often. */
  private static final int FAILURES_PER_DISTANCE = 2;

  /**
   * A member with which this node wants a connection for these chains.
   *
   * @param name the name of one of its machines, or its key for any machine
   */
  public record Target(GenesisPairId pair, PublicKey member, PublicKey name) {
    public Target(GenesisPairId pair, PublicKey member) {
      this(pair, member, member);
    }

    public Target onMachine(PublicKey nodeKey) {
      return new Target(pair, member, TunnelMessage.machineName(member, nodeKey));
    }

    private boolean isMachine() {
      return !name.equals(member);
    }
  }

  /**
   * A new tunnel, on which the caller must start a connection.
   *
   * @param patience the longest round trip that the connection may tolerate
   * @param known the node keys that already have a connection for these chains
   */
  public record Opened(
      Target target,
      Neighbor relay,
      TunnelChannel channel,
      Duration patience,
      Set<PublicKey> known) {

    /**
     * Returns whether the relay has led the tunnel to another node. It could then take over that
     * node's connection without ever being blamed for it.
     *
     * @param validatorKeys those proven so far; a remote signer's may follow the handshake
     */
    public boolean hasReachedWrongNode(PublicKey nodeKey, List<PublicKey> validatorKeys) {
      return known.contains(nodeKey)
          || (target.isMachine() && !target.equals(target.onMachine(nodeKey)))
          || (!validatorKeys.isEmpty() && !validatorKeys.contains(target.member()));
    }
  }

  private final Tunnels tunnels;
  private final Map<Target, Search> searches = new HashMap<>();
  private final Map<Neighbor, Routes> announced = new HashMap<>();

  /** A member that keeps coming and going, or changing its wishes, changes the routes as often. */
  private final RateLimiter<Neighbor> limiter = new RateLimiter<>(Duration.ofSeconds(1), 8);

  public TunnelPlan(Tunnels tunnels) {
    this.tunnels = tunnels;
  }

  /**
   * Does what is due, and returns the tunnels that it has opened. Call it several times a second.
   *
   * @param targets the members that this node must reach itself
   */
  public List<Opened> openDueTunnelsAndAnnounceRoutes(
      Neighbors neighbors, Set<Target> targets, long nowMillis) {
    Map<Target, Neighbor> connected = findBestLinks(neighbors);
    searches.keySet().retainAll(targets);
    List<Opened> opened = new ArrayList<>();
    for (Target target : targets) {
      Search search = searches.computeIfAbsent(target, first -> new Search(first, nowMillis));
      search.updateStateAndCloseOverdueTunnel(
          Optional.ofNullable(connected.get(target)), nowMillis);
      Neighbor toMember = connected.get(new Target(target.pair(), target.member()));
      if (!target.isMachine() || (toMember != null && State.of(toMember).isUsable())) {
        search.openTunnelIfDue(neighbors, nowMillis).ifPresent(opened::add);
      }
    }
    announceRoutes(neighbors, wantedMembers(neighbors, nowMillis), nowMillis);
    return opened;
  }

  private static Map<Target, Neighbor> findBestLinks(Neighbors neighbors) {
    Map<Target, Neighbor> links = new HashMap<>();
    for (Neighbor peer : neighbors.all()) {
      if (peer.pair().isPresent() && !peer.isProbablyDead()) {
        for (PublicKey key : peer.memberKeys()) {
          Target member = new Target(peer.pair().get(), key);
          links.merge(member, peer, (one, other) -> needsBetterPath(one) ? other : one);
          links.put(member.onMachine(peer.nodeKey()), peer);
        }
      }
    }
    return links;
  }

  private static boolean needsBetterPath(Neighbor link) {
    return link.needsFasterPath() || link.isReplaceableByVouchedPath();
  }

  /** A sentry also asks around for the members that its validators lack. */
  private Set<PublicKey> wantedMembers(Neighbors neighbors, long nowMillis) {
    Set<PublicKey> wanted = new LinkedHashSet<>();
    neighbors.all().stream()
        .filter(Neighbor::isPrivatePeer)
        .forEach(peer -> wanted.addAll(peer.routes().wanted()));
    searches.values().stream()
        .filter(search -> search.hasSearchedFor(DETOUR_AFTER_MILLIS, nowMillis))
        .map(search -> search.target)
        .sorted(Comparator.comparing(Target::isMachine)) // the list may be cut off
        .forEach(target -> wanted.add(target.name()));
    return wanted;
  }

  /** Returns the members and machines for which this node is a sentry. */
  private static Set<PublicKey> guardedMembers(Neighbors neighbors) {
    Set<PublicKey> guarded = new HashSet<>();
    neighbors.privatePeers().forEach(peer -> peer.names().forEach(guarded::add));
    return guarded;
  }

  private void announceRoutes(Neighbors neighbors, Set<PublicKey> wanted, long nowMillis) {
    limiter.forgetIdle(nowMillis);
    announced.keySet().removeIf(peer -> !neighbors.all().contains(peer));
    if (wanted.isEmpty()
        && announced.isEmpty()
        && neighbors.all().stream()
            .allMatch(
                peer ->
                    !peer.isPrivatePeer()
                        && !peer.usesUnclaimedAddress()
                        && peer.routes().wanted().isEmpty())) {
      return;
    }
    Function<Neighbor, Routes> announcements =
        neighbors.routeAnnouncements(wanted, guardedMembers(neighbors));
    for (Neighbor peer : neighbors.all()) {
      Routes routes = announcements.apply(peer);
      if (!routes.equals(announced.getOrDefault(peer, Routes.NONE))
          && limiter.allows(peer, nowMillis)) {
        limiter.recordEvent(peer, nowMillis);
        announced.put(peer, routes);
        peer.send(routes, () -> {});
      }
    }
    announced.values().removeIf(Routes.NONE::equals);
  }

  /** This node's connection to a target. */
  private enum State {
    MISSING,
    SLOW,
    /** This node has dialed the target at an unclaimed address, and that link works. */
    UNCLAIMED,
    CONNECTED;

    static State of(Neighbor link) {
      if (link.needsFasterPath()) {
        return SLOW;
      }
      return link.isReplaceableByVouchedPath() && !link.inbound() ? UNCLAIMED : CONNECTED;
    }

    boolean isUsable() {
      return this == UNCLAIMED || this == CONNECTED;
    }
  }

  /** The attempts to reach one target. */
  private final class Search {
    private final Target target;
    private final BoundedMap<PublicKey, Integer> tries = new BoundedMap<>(Routes.MAX_KEYS);
    private Optional<TunnelChannel> channel = Optional.empty();

    /** The node key of the relay that carried the last connection, whichever end had opened it. */
    private Optional<PublicKey> lastRelay = Optional.empty();

    private State state = State.MISSING;
    private long sinceMillis;
    private long forgivenMillis;
    private long deadlineMillis;
    private long notBeforeMillis;
    private int attempts;

    Search(Target target, long nowMillis) {
      this.target = target;
      this.sinceMillis = nowMillis;
      this.notBeforeMillis = nowMillis;
    }

    boolean hasSearchedFor(long millis, long nowMillis) {
      return state != State.CONNECTED && nowMillis - sinceMillis >= millis;
    }

    void updateStateAndCloseOverdueTunnel(Optional<Neighbor> connection, long nowMillis) {
      State next = connection.map(State::of).orElse(State.MISSING);
      if (next.isUsable()) {
        lastRelay = connection.flatMap(Neighbor::relay).map(Neighbor::nodeKey);
      }
      if (next != state) {
        if (next == State.SLOW) {
          channel = Optional.empty(); // a slow tunnel stays until another one is quicker
        }
        state = next;
        sinceMillis = nowMillis;
        forgivenMillis = nowMillis;
        attempts = 0;
      }
      if (state.isUsable() && nowMillis - forgivenMillis >= FORGIVE_MILLIS) {
        forgivenMillis = nowMillis;
        tries.clear();
      }
      if (state != State.CONNECTED && nowMillis >= deadlineMillis) {
        channel.ifPresent(TunnelChannel::close); // the relay stalls, or has led to another node
      }
      channel = channel.filter(TunnelChannel::isOpen);
    }

    private boolean isWorthTrying(Route route) {
      return route.distance() == Distance.SENTRY
          || switch (state) {
            case MISSING -> true;
            // Neither hop may be a link that is about to be given up too.
            case SLOW ->
                !route.relay().needsFasterPath()
                    && !route.relay().routes().wanted().contains(target.name());
            // A third party may cut a working link only once until its failures are forgiven.
            case UNCLAIMED -> route.distance() == Distance.NEAR && countFailures(route) == 0;
            case CONNECTED -> false;
          };
    }

    Optional<Opened> openTunnelIfDue(Neighbors neighbors, long nowMillis) {
      if (state == State.CONNECTED || channel.isPresent() || nowMillis < notBeforeMillis) {
        return Optional.empty();
      }
      long yielding =
          neighbors.own().stream().anyMatch(own -> own.compareTo(target.member()) > 0)
              ? YIELD_MILLIS
              : 0;
      List<Route> routes =
          neighbors.routesTo(target.name()).stream()
              .filter(this::isWorthTrying)
              .filter(
                  route ->
                      hasSearchedFor(
                          yielding
                              + (route.distance() == Distance.SENTRY ? 0 : DETOUR_AFTER_MILLIS),
                          nowMillis))
              .toList();
      return routes.stream()
          .map(this::penalty)
          .min(Comparator.naturalOrder())
          .map(
              least ->
                  Tunnels.pickRandom(
                      routes.stream().filter(route -> penalty(route) == least).toList()))
          .map(route -> openTunnel(route, neighbors, nowMillis));
    }

    private Opened openTunnel(Route route, Neighbors neighbors, long nowMillis) {
      int failures = countFailures(route);
      tries.put(failureKeyOf(route), failures + 1);
      Duration patience =
          (route.distance() == Distance.SENTRY ? SENTRY_PATIENCE : DETOUR_PATIENCE)
              .multipliedBy(1L << Math.min(failures / FAILURES_PER_DISTANCE, MAX_DOUBLINGS));
      deadlineMillis = nowMillis + HANDSHAKE_MILLIS + 2 * patience.toMillis();
      notBeforeMillis =
          nowMillis
              + Math.min(
                  LONGEST_BACKOFF_MILLIS, FIRST_BACKOFF_MILLIS << Math.min(attempts++, Byte.SIZE));
      TunnelChannel next =
          tunnels.open(route.relay(), target.name(), failures > FAILURES_PER_DISTANCE);
      channel = Optional.of(next);
      Set<PublicKey> known =
          neighbors.all().stream()
              .filter(
                  peer -> !peer.isProbablyDead() && peer.pair().equals(Optional.of(target.pair())))
              .filter(
                  peer -> !needsBetterPath(peer) || !peer.memberKeys().contains(target.member()))
              .map(Neighbor::nodeKey)
              .collect(Collectors.toSet());
      return new Opened(target, route.relay(), next, patience, known);
    }

    private int penalty(Route route) {
      int detours =
          switch (route.distance()) {
            case SENTRY -> 0;
            case NEAR -> 1;
            case FAR -> 2;
          };
      boolean hasLost = lastRelay.equals(Optional.of(route.relay().nodeKey()));
      return countFailures(route) + FAILURES_PER_DISTANCE * (hasLost ? detours + 1 : detours);
    }

    /** A member that is not connected now was lost by every relay that has been tried. */
    private int countFailures(Route route) {
      return tries.get(failureKeyOf(route)).orElse(0);
    }

    /** A third party is known by its validator key, because it can make any number of node keys. */
    private static PublicKey failureKeyOf(Route route) {
      return route
          .relay()
          .quotaKey()
          .filter(any -> route.distance() != Distance.SENTRY)
          .orElse(route.relay().nodeKey());
    }
  }
}
