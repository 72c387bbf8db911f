package org.alphadelta.p2p.tunnel;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.wire.TunnelMessage.Routes;

/**
 * The routes that a node knows at one moment.
 *
 * <p>A tunnel leads through the opener's own sentry, if it has any, and through at most one more
 * relay, which must have a connection to the target. Requests therefore cannot loop, and each relay
 * knows whose quota to charge. Longer paths arise because a connection may itself be a tunnel.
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

  private Stream<Neighbor> usable() {
    return all.stream()
        .filter(peer -> !peer.isLost() && peer.account().isPresent())
        .map(Neighbor.class::cast);
  }

  List<Neighbor> connections(PublicKey member) {
    return all.stream()
        .filter(peer -> peer.memberKeys().contains(member) && !peer.isLost())
        .map(Neighbor.class::cast)
        .toList();
  }

  /** Returns the neighbors that offer to relay to a member. */
  List<Route> routes(PublicKey member) {
    return usable()
        .flatMap(peer -> distance(peer, member).map(how -> new Route(peer, how)).stream())
        .toList();
  }

  /** Two unclaimed links would otherwise each yield to a tunnel that runs through the other. */
  private static boolean isSound(Neighbor link) {
    return !link.isTunnel() && !link.isUnclaimed();
  }

  private static Optional<Distance> distance(Neighbor peer, PublicKey member) {
    boolean near = peer.routes().near().contains(member);
    if (peer.sentryOf().contains(member) || (near && peer.isOwnSentry())) {
      return Optional.of(Distance.SENTRY);
    }
    if (near && isSound(peer)) {
      return Optional.of(Distance.NEAR);
    }
    return near || peer.routes().far().contains(member)
        ? Optional.of(Distance.FAR)
        : Optional.empty();
  }

  /**
   * Returns the connections over which this node would pass on a tunnel that {@code from} opens.
   */
  List<Neighbor> onward(Neighbor from, PublicKey target, boolean anyRoute) {
    List<Neighbor> connected = connections(target);
    if (!connected.isEmpty() || !from.isPrivatePeer()) {
      return connected;
    }
    List<Route> routes =
        routes(target).stream()
            .filter(
                route ->
                    !route.relay().isOwnSentry() && !route.relay().nodeKey().equals(from.nodeKey()))
            .toList();
    Distance best =
        routes.stream().map(Route::distance).min(Comparator.naturalOrder()).orElse(Distance.FAR);
    return routes.stream()
        .filter(route -> anyRoute || route.distance() == best)
        .map(Route::relay)
        .toList();
  }

  Stream<Neighbor> privatePeers() {
    return usable().filter(Neighbor::isPrivatePeer);
  }

  /** Returns the members that a sentry reaches without a third party. */
  Set<PublicKey> withinReach() {
    return keys(
        usable(), peer -> Stream.concat(peer.memberKeys().stream(), peer.sentryOf().stream()));
  }

  /**
   * Returns what to announce to each neighbor. A private peer learns all routes, other trusted
   * peers those that they want, and an untrusted peer none. With claimed links everywhere, all
   * lists are empty.
   */
  Function<Neighbor, Routes> announcements(Set<PublicKey> wanted, Set<PublicKey> behind) {
    List<PublicKey> guarded = listed(behind.stream());
    List<PublicKey> sought = listed(wanted.stream());
    Set<PublicKey> linked =
        keys(usable().filter(Neighbors::isSound), peer -> peer.memberKeys().stream());
    Set<PublicKey> tunneled =
        keys(usable().filter(peer -> !isSound(peer)), peer -> peer.memberKeys().stream());
    return peer -> {
      if (peer.isPrivatePeer()) {
        return new Routes(
            guarded,
            sought,
            listed(withinReach().stream()),
            listed(sought.stream().filter(key -> !onward(peer, key, true).isEmpty())));
      }
      if (peer.account().isEmpty()) {
        return new Routes(guarded, List.of(), List.of(), List.of());
      }
      List<PublicKey> asked = peer.routes().wanted();
      Stream<PublicKey> itself = peer.isUnclaimed() ? Stream.of(peer.nodeKey()) : Stream.empty();
      return new Routes(
          guarded,
          sought,
          listed(asked.stream().filter(linked::contains)),
          listed(Stream.concat(itself, asked.stream().filter(tunneled::contains))));
    };
  }

  private static Set<PublicKey> keys(
      Stream<Neighbor> peers, Function<Neighbor, Stream<PublicKey>> ofPeer) {
    return peers.flatMap(ofPeer).collect(Collectors.toSet());
  }

  private static List<PublicKey> listed(Stream<PublicKey> keys) {
    return keys.distinct().sorted().limit(Routes.MAX_KEYS).toList();
  }
}
