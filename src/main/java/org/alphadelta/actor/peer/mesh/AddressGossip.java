package org.alphadelta.actor.peer.mesh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.actor.SignatureChecks;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.actor.peer.budget.AddressRange;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.SignedEndpoint;

/**
 * Gossips validators' addresses. Each address is verified, stored in the {@link AddressBook} and
 * forwarded once.
 *
 * <p>There is one exception. If an untrusted peer sends the address of an unknown validator, the
 * address is stored but not forwarded, and only peers that connect later receive it. Otherwise an
 * attacker could flood the network with addresses of made-up validators.
 */
record AddressGossip(AddressBook book, OwnEndpoints own, SignatureChecks checks) {
  /** A peer's message and the result of verifying the new endpoints in it. */
  record Checked(
      PeerConnection.Received message, SignatureChecks.Checked<SignedEndpoint> endpoints) {}

  /**
   * Verifies the endpoints in a peer's message and passes the result to {@code then} on another
   * thread. Endpoints are dropped without a signature check if they are known, belong to another
   * network or exceed the address book's capacity.
   */
  void received(PeerConnection.Received message, long nowMillis, Consumer<Checked> then) {
    PeerConnection from = message.connection();
    List<SignedEndpoint> newEndpoints =
        message.message() instanceof GenesisMessage.Endpoints gossiped
            ? book.newEndpoints(gossiped.endpoints(), sender(from), nowMillis)
            : List.of();
    if (newEndpoints.isEmpty()) {
      message.done();
      return;
    }
    checks.check(
        from.peerClass(),
        from.name(),
        newEndpoints,
        SignedEndpoint::verify,
        result -> then.accept(new Checked(message, result)));
  }

  /**
   * Stores and forwards the verified endpoints. The sender of a forged endpoint is disconnected,
   * because honest nodes verify before they forward.
   */
  void checked(Checked checked, List<PeerConnection> connections, long nowMillis) {
    PeerConnection from = checked.message().connection();
    List<SignedEndpoint> learned =
        book.learn(checked.endpoints().valid(), sender(from), nowMillis).stream()
            .filter(
                gossiped ->
                    from.peerClass() != PeerClass.UNTRUSTED
                        || book.isPreferred(gossiped.endpoint().validator()))
            .toList();
    if (!learned.isEmpty()) {
      tell(connections.stream().filter(c -> !c.equals(from)).toList(), learned);
    }
    if (checked.endpoints().forged().isPresent()) {
      from.close(GoodbyeReason.MISBEHAVED, "an address has an invalid signature");
    }
    checked.message().done();
  }

  /**
   * Returns the identity under which a peer's gossiped endpoints count towards its quota in the
   * address book. This is normally its node key. For an untrusted inbound peer it is the IP range,
   * because such a peer can change its key at will.
   */
  private static Object sender(PeerConnection from) {
    Optional<AddressRange> range = from.standing().range();
    return from.peerClass() == PeerClass.UNTRUSTED && range.isPresent()
        ? range.get()
        : from.nodeKey();
  }

  /**
   * Sends validator endpoints to the given peers. Each peer receives only the endpoints of the
   * network that it is connected for.
   */
  static void tell(List<PeerConnection> connections, List<SignedEndpoint> endpoints) {
    Map<NetworkId, List<SignedEndpoint>> networks =
        endpoints.stream()
            .collect(
                Collectors.groupingBy(
                    signed -> signed.endpoint().network(), TreeMap::new, Collectors.toList()));
    networks.forEach(
        (network, some) ->
            PeerConnection.broadcast(
                connections.stream().filter(c -> c.wanted().network() == network).toList(),
                GenesisMessage.Endpoints.fitting(some)));
  }

  /** Sends the known endpoints to a newly connected peer, with this validator's own first. */
  void greet(PeerConnection newcomer, long nowMillis) {
    NetworkId network = newcomer.wanted().network();
    List<SignedEndpoint> shared =
        Stream.concat(own.of(network).stream(), book.shared(network, nowMillis).stream()).toList();
    if (!shared.isEmpty()) {
      newcomer.send(GenesisMessage.Endpoints.fitting(shared));
    }
  }
}
