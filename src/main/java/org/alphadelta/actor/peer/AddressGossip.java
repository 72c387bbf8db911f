package org.alphadelta.actor.peer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.alphadelta.actor.SignatureChecks;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.SignedEndpoint;

/**
 * Passes addresses of nodes from peer to peer: each is checked, kept in the {@link AddressBook} and
 * told to the others once. What a stranger tells of other strangers is told to newcomers only: keys
 * cost nothing, and every node would send each address to every peer. Time comes in as an argument.
 */
final class AddressGossip {
  /** A peer's message with what is news in it, whose signatures were checked. */
  record Checked(
      PeerConnection.Received message, SignatureChecks.Checked<SignedEndpoint> endpoints) {}

  private final AddressBook book;
  private final SignatureChecks checks;

  AddressGossip(AddressBook book, SignatureChecks checks) {
    this.book = book;
    this.checks = checks;
  }

  /**
   * A peer sent a message. What is known, foreign or without room costs a look-up and no signature
   * check; {@code then} gets the rest, on another thread.
   */
  void received(PeerConnection.Received message, long nowMillis, Consumer<Checked> then) {
    PeerConnection from = message.connection();
    List<SignedEndpoint> news =
        message.message() instanceof GenesisMessage.Endpoints told
            ? book.news(told.endpoints(), teller(from), nowMillis)
            : List.of();
    if (news.isEmpty()) {
      message.done();
      return;
    }
    checks.check(
        from.peerClass(),
        from.name(),
        news,
        SignedEndpoint::verify,
        result -> then.accept(new Checked(message, result)));
  }

  /** Honest nodes check before they pass on, so whoever sent a forged endpoint is disconnected. */
  void checked(Checked checked, List<PeerConnection> connections, long nowMillis) {
    PeerConnection from = checked.message().connection();
    List<SignedEndpoint> learned =
        book.learn(checked.endpoints().valid(), teller(from), nowMillis).stream()
            .filter(
                told ->
                    from.peerClass() != PeerClass.STRANGER
                        || book.isPreferred(told.endpoint().validator()))
            .toList();
    if (!learned.isEmpty()) {
      tell(connections.stream().filter(c -> !c.equals(from)).toList(), learned);
    }
    if (checked.endpoints().forged().isPresent()) {
      from.peer().tell(new Peer.Close(GoodbyeReason.MISBEHAVED, "a forged address"));
    }
    checked.message().done();
  }

  /** A stranger has a new key whenever it likes, but not a new address. */
  private static Object teller(PeerConnection from) {
    Optional<AddressRange> range = from.standing().range();
    return from.peerClass() == PeerClass.STRANGER && range.isPresent()
        ? range.get()
        : from.nodeKey();
  }

  /** Tells this validator's own addresses again when it is time. */
  void renew(List<PeerConnection> connections, long nowMillis) {
    tell(connections, book.renewal(nowMillis));
  }

  /** Tells each peer those of its network. */
  private static void tell(List<PeerConnection> connections, List<SignedEndpoint> endpoints) {
    Map<NetworkId, List<SignedEndpoint>> networks =
        endpoints.stream()
            .collect(
                Collectors.groupingBy(
                    signed -> signed.endpoint().network(), TreeMap::new, Collectors.toList()));
    networks.forEach(
        (network, some) ->
            PeerConnection.broadcast(
                connections.stream().filter(c -> c.wanted().network() == network).toList(),
                new GenesisMessage.Endpoints(some)));
  }

  /** Tells a newcomer what is known. */
  void greet(PeerConnection newcomer, long nowMillis) {
    List<SignedEndpoint> shared = book.shared(newcomer.wanted().network(), nowMillis);
    if (!shared.isEmpty()) {
      newcomer.send(GenesisMessage.Endpoints.fitting(shared));
    }
  }
}
