package org.alphadelta.node.p2p.tunnel;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;

/**
 * The routes that a node knows at one moment.
 *
 * <p>A tunnel leads through the opener's own sentry, if it has any, and through at most one more
 * relay, which must have a connection to the target. Requests therefore cannot loop, and each relay
 * knows whose quota to charge. Longer paths arise because a connection may itself be a tunnel.
 *
 * <p>A machine offers no route to or for its siblings, the other machines of its validator. Such a
 * tunnel would end just when the sibling is needed.
 *
 * @param all the established connections
 * @param own the validator keys of this node
 */
public record Neighbors(List<? extends Neighbor> all, Set<PublicKey> own) {

  static final Neighbors NONE = new Neighbors(List.of(), Set.of());

  /** How directly a neighbor claims to lead to a member. */
  enum Distance {
    /** Only the sentries of the two ends relay. */
    SENTRY,
    /** A third party has a link to the member. */
    NEAR,
    FAR
  }

  record Route(Neighbor relay, Distance distance) {}

  private Stream<Neighbor> usableRelays() {
    return all.stream()
        .filter(peer -> !peer.isProbablyDead() && peer.quotaKey().isPresent())
        .map(Neighbor.class::cast);
  }

  List<Neighbor> connectionsTo(PublicKey member) {
    return all.stream()
        .filter(peer -> peer.resolveName(member).isPresent() && !peer.isProbablyDead())
        .map(Neighbor.class::cast)
        .toList();
  }

  /** Returns the neighbors that offer to relay to a member. */
  List<Route> routesTo(PublicKey member) {
    return usableRelays()
        .flatMap(peer -> distance(peer, member).map(how -> new Route(peer, how)).stream())
        .toList();
  }

  /** Two unclaimed links would otherwise each yield to a tunnel that runs through the other. */
  private static boolean isDirectAndClaimed(Neighbor link) {
    return !link.isTunnel() && !link.usesUnclaimedAddress();
  }

  private static Optional<Distance> distance(Neighbor peer, PublicKey member) {
    boolean near = peer.routes().near().contains(member);
    if (peer.guardedMembers().contains(member)
        || peer.guardedMachines().contains(member)
        || (near && peer.isOwnSentry())) {
      return Optional.of(Distance.SENTRY);
    }
    if (near && isDirectAndClaimed(peer)) {
      return Optional.of(Distance.NEAR);
    }
    return near || peer.routes().far().contains(member)
        ? Optional.of(Distance.FAR)
        : Optional.empty();
  }

  /**
   * Returns the connections over which this node would pass on a tunnel that {@code from} opens.
   */
  List<Neighbor> nextHops(Neighbor from, PublicKey target, boolean anyRoute) {
    List<Neighbor> connected = connectionsTo(target);
    if (!connected.isEmpty() || !from.isPrivatePeer()) {
      return connected;
    }
    List<Route> routes =
        routesTo(target).stream()
            .filter(
                route ->
                    !route.relay().isOwnSentry() && !route.relay().nodeKey().equals(from.nodeKey()))
            .filter(route -> Collections.disjoint(route.relay().memberKeys(), from.memberKeys()))
            .toList();
    Distance best =
        routes.stream().map(Route::distance).min(Comparator.naturalOrder()).orElse(Distance.FAR);
    return routes.stream()
        .filter(route -> anyRoute || route.distance() == best)
        .map(Route::relay)
        .toList();
  }

  Stream<Neighbor> privatePeers() {
    return usableRelays().filter(Neighbor::isPrivatePeer);
  }

  /** Returns the members, and then the machines, that a sentry reaches without a third party. */
  private Stream<PublicKey> reachableNames() {
    return Stream.concat(
        usableRelays()
            .flatMap(
                peer -> Stream.concat(peer.memberKeys().stream(), peer.guardedMembers().stream())),
        usableRelays()
            .flatMap(peer -> Stream.concat(peer.names(), peer.guardedMachines().stream())));
  }

  private boolean isSibling(Neighbor peer) {
    return !Collections.disjoint(own, peer.memberKeys());
  }

  /**
   * Returns what to announce to each neighbor. A guarded peer learns all routes, other trusted
   * peers those that they want, and an untrusted peer none. With claimed links everywhere, all
   * lists are empty.
   */
  Function<Neighbor, Routes> routeAnnouncements(Set<PublicKey> wanted, Set<PublicKey> behind) {
    List<PublicKey> guarded = toBoundedSortedList(behind.stream());
    List<PublicKey> sought = toBoundedSortedList(wanted.stream());
    Set<PublicKey> linked = offeredNames(Neighbors::isDirectAndClaimed);
    Set<PublicKey> tunneled = offeredNames(peer -> !isDirectAndClaimed(peer));
    return peer -> {
      if (peer.isPrivatePeer()) {
        return new Routes(
            guarded,
            sought,
            toBoundedSortedList(reachableNames()),
            toBoundedSortedList(
                sought.stream().filter(key -> !nextHops(peer, key, true).isEmpty())));
      }
      if (peer.quotaKey().isEmpty()) {
        return new Routes(guarded, List.of(), List.of(), List.of());
      }
      List<PublicKey> asked = isSibling(peer) ? List.of() : peer.routes().wanted();
      Stream<PublicKey> itself =
          peer.usesUnclaimedAddress() ? Stream.of(peer.nodeKey()) : Stream.empty();
      return new Routes(
          guarded,
          sought,
          toBoundedSortedList(asked.stream().filter(linked::contains)),
          toBoundedSortedList(Stream.concat(itself, asked.stream().filter(tunneled::contains))));
    };
  }

  private Set<PublicKey> offeredNames(Predicate<Neighbor> among) {
    return usableRelays()
        .filter(peer -> among.test(peer) && !isSibling(peer))
        .flatMap(Neighbor::names)
        .collect(Collectors.toSet());
  }

  private static List<PublicKey> toBoundedSortedList(Stream<PublicKey> keys) {
    return keys.distinct().limit(Routes.MAX_KEYS).sorted().toList();
  }
}
