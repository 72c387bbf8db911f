package org.alphadelta.node.p2p.mesh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.EndpointKey;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.runtime.RateLimiter;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * Gossips validators' addresses. Each address is verified, stored in the {@link AddressBook} and
 * forwarded once, at a pace that is limited for each author. Of the endpoints that come too fast,
 * the newest of each machine waits.
 *
 * <p>The address of an unknown validator is stored but not forwarded, and only peers that connect
 * later receive it. Such keys cost nothing, so no pace would limit them.
 */
final class AddressGossip {
  static final Duration PACE = Duration.ofSeconds(10);

  /** Enough for a start, in which a validator signs again for each sentry that it meets. */
  static final int BURST = 8;

  private final AddressBook book;
  private final OwnEndpoints own;
  private final SignatureChecks checks;
  private final RateLimiter<EndpointKey> limiter = new RateLimiter<>(PACE, BURST);

  /** The endpoints of each author that wait, with their senders. */
  private final Map<EndpointKey, SequencedMap<SignedEndpoint, PeerConnection>> waiting =
      new TreeMap<>();

  AddressGossip(AddressBook book, OwnEndpoints own, SignatureChecks checks) {
    this.book = book;
    this.own = own;
    this.checks = checks;
  }

  OwnEndpoints ownEndpoints() {
    return own;
  }

  /** A peer's message and the result of verifying the new endpoints in it. */
  record Checked(
      PeerConnection.Received message, SignatureChecks.Checked<SignedEndpoint> endpoints) {}

  /**
   * Verifies the endpoints in a peer's message and passes the result to {@code then} on another
   * thread. Endpoints are dropped without a signature check if they are known, belong to another
   * network or exceed the address book's capacity.
   */
  void verifyInBackground(PeerConnection.Received message, long nowMillis, Consumer<Checked> then) {
    PeerConnection from = message.connection();
    List<SignedEndpoint> newEndpoints =
        message.message() instanceof GenesisMessage.Endpoints gossiped
            ? book.selectNewEndpoints(gossiped.endpoints(), quotaKeyOf(from), nowMillis)
            : List.of();
    if (newEndpoints.isEmpty()) {
      message.acknowledge();
      return;
    }
    checks.verifyAsync(
        from.peerClass(),
        from.costAccount(),
        newEndpoints,
        SignedEndpoint::verify,
        result -> then.accept(new Checked(message, result)));
  }

  /**
   * Takes the verified endpoints; those of known validators wait for {@link #storeAndForwardDue}.
   * The sender of a forged endpoint is disconnected, because honest nodes verify before they
   * forward.
   */
  void onEndpointsChecked(Checked checked, long nowMillis) {
    PeerConnection from = checked.message().connection();
    for (SignedEndpoint signed : checked.endpoints().valid()) {
      if (book.isMemberOrPinnedGovernor(signed.endpoint().validator())) {
        Map<SignedEndpoint, PeerConnection> ofAuthor =
            waiting.computeIfAbsent(EndpointKey.of(signed), first -> new LinkedHashMap<>());
        ofAuthor.putIfAbsent(signed, from);
        ofAuthor.keySet().retainAll(book.mergeEndpoint(List.copyOf(ofAuthor.keySet()), signed));
      } else {
        book.storeNewEndpoints(List.of(signed), quotaKeyOf(from), nowMillis);
      }
    }
    if (checked.endpoints().forged().isPresent()) {
      from.close(GoodbyeReason.MISBEHAVED, "an address has an invalid signature");
    }
    checked.message().acknowledge();
  }

  /** Stores and forwards the waiting endpoints that are due. Returns whether there were any. */
  boolean storeAndForwardDue(Supplier<List<PeerConnection>> connections, long nowMillis) {
    limiter.forgetIdle(nowMillis);
    Map<PeerConnection, List<SignedEndpoint>> bySender = new LinkedHashMap<>();
    waiting.forEach(
        (author, endpoints) -> {
          while (!endpoints.isEmpty() && limiter.allows(author, nowMillis)) {
            var next = endpoints.pollFirstEntry();
            List<SignedEndpoint> learned =
                book.storeNewEndpoints(
                    List.of(next.getKey()), quotaKeyOf(next.getValue()), nowMillis);
            if (!learned.isEmpty()) {
              limiter.recordEvent(author, nowMillis);
              bySender.computeIfAbsent(next.getValue(), first -> new ArrayList<>()).addAll(learned);
            }
          }
        });
    waiting.values().removeIf(Map::isEmpty);
    bySender.forEach(
        (from, learned) ->
            broadcastEndpoints(
                connections.get().stream().filter(c -> !c.equals(from)).toList(), learned));
    return !bySender.isEmpty();
  }

  /**
   * Returns the identity under which a peer's gossiped endpoints count towards its quota in the
   * address book. This is its validator, or else its node key. For an untrusted inbound peer it is
   * the IP range, because such a peer can change its key at will.
   */
  private static Object quotaKeyOf(PeerConnection from) {
    Optional<AddressRange> range = from.standing().range();
    return from.peerClass() == PeerClass.UNTRUSTED && range.isPresent() && from.quotaKey().isEmpty()
        ? range.get()
        : from.quotaKey().orElse(from.nodeKey());
  }

  /**
   * Sends validator endpoints to the given peers. Each peer receives only the endpoints of the
   * network that it is connected for.
   */
  static void broadcastEndpoints(List<PeerConnection> connections, List<SignedEndpoint> endpoints) {
    Map<NetworkId, List<SignedEndpoint>> networks =
        endpoints.stream()
            .collect(
                Collectors.groupingBy(
                    signed -> signed.endpoint().network(), TreeMap::new, Collectors.toList()));
    networks.forEach(
        (network, some) ->
            GenesisMessage.Endpoints.batches(some)
                .forEach(
                    batch ->
                        PeerConnection.broadcast(
                            connections.stream()
                                .filter(c -> c.wanted().network() == network)
                                .toList(),
                            batch)));
  }

  /** Sends the known endpoints to a newly connected peer, with this validator's own first. */
  void sendKnownEndpoints(PeerConnection newcomer, long nowMillis) {
    NetworkId network = newcomer.wanted().network();
    List<SignedEndpoint> shared =
        Stream.concat(
                own.endpointsFor(network).stream(),
                book.endpointsToShare(network, nowMillis).stream())
            .toList();
    if (!shared.isEmpty()) {
      newcomer.send(GenesisMessage.Endpoints.truncatedToFrame(shared));
    }
  }
}
