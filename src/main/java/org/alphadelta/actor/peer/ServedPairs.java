package org.alphadelta.actor.peer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Scope;

/**
 * Tracks the chain pairs that this node serves, their committees, and the recipients of their
 * messages.
 */
final class ServedPairs {
  private final Map<GenesisPairId, Peers.Serve> served = new LinkedHashMap<>();
  private Optional<Recipient<?>> search = Optional.empty();
  private Optional<Recipient<?>> genesisStore = Optional.empty();
  private Optional<GenesisPairId> current = Optional.empty();
  private List<UpgradeCertificate> certificates = List.of();
  private final Map<GenesisPairId, Long> activations = new LinkedHashMap<>();
  private final NetworkId pinned;

  /** Creates the registry. {@code pinned} is the pin file's network, which is always served. */
  ServedPairs(NetworkId pinned) {
    this.pinned = pinned;
  }

  /**
   * Adds or updates a served chain pair. Returns the recipients that were not registered before.
   */
  List<Recipient<?>> serve(Peers.Serve serve) {
    Optional<Peers.Serve> before = Optional.ofNullable(served.put(serve.pair(), serve));
    return serve.recipients().stream()
        .filter(to -> before.filter(b -> isAmong(to, b.recipients())).isEmpty())
        .toList();
  }

  private static boolean isAmong(Recipient<?> recipient, List<Recipient<?>> others) {
    return others.stream().anyMatch(other -> other.actor().equals(recipient.actor()));
  }

  void search(Optional<Recipient<?>> to) {
    search = to;
  }

  void genesisStore(Recipient<?> to) {
    genesisStore = Optional.of(to);
  }

  void run(GenesisPairId pair) {
    current = Optional.of(pair);
  }

  void explain(List<UpgradeCertificate> found) {
    certificates = found;
  }

  /** Records the activation height of a chain pair's upgrade. Returns whether the height is new. */
  boolean schedule(GenesisPairId pair, long activation) {
    return !Long.valueOf(activation).equals(activations.put(pair, activation));
  }

  /** Sends a peer the activation height of its chain pair's upgrade, if an upgrade is scheduled. */
  void announceUpgrade(PeerConnection to) {
    to.pair()
        .map(activations::get)
        .ifPresent(activation -> to.send(new PeerMessage.UpgradeScheduled(activation)));
  }

  /** Returns the peers' announcements of an upgrade of the current chain pair. */
  Optional<UpgradeAnnouncements> announcements(Collection<PeerConnection> connections) {
    return current
        .flatMap(pair -> Optional.ofNullable(served.get(pair)))
        .map(
            serve ->
                new UpgradeAnnouncements(
                    Optional.ofNullable(activations.get(serve.pair())),
                    serve.members(),
                    connections.stream()
                        .filter(c -> c.pair().equals(Optional.of(serve.pair())))
                        .toList()));
  }

  boolean isSearching() {
    return search.isPresent();
  }

  /**
   * Visits the chain pairs for which this node dials peers. A pair that the validator has left is
   * included until its successor runs, because a blocked upgrade may need a parameter file from a
   * peer.
   */
  void forEachDialed(BiConsumer<GenesisPairId, Peers.Serve> action) {
    served.forEach(
        (pair, serve) -> {
          if (serve.dial() || current.equals(Optional.of(pair))) {
            action.accept(pair, serve);
          }
        });
  }

  /**
   * Returns the networks of the pin file, the served chain pairs and the sources of known upgrades.
   * There are several only after an upgrade to another network.
   */
  Set<NetworkId> networks() {
    Set<NetworkId> networks = EnumSet.of(pinned);
    served.keySet().forEach(pair -> networks.add(pair.network()));
    certificates.forEach(upgrade -> networks.add(upgrade.source().network()));
    return networks;
  }

  boolean isMember(PublicKey validator) {
    return served.values().stream().anyMatch(to -> to.members().contains(validator));
  }

  List<Recipient<?>> recipients(PeerConnection connection) {
    List<Recipient<?>> recipients = new ArrayList<>();
    Optional<Peers.Serve> serve = connection.pair().map(served::get);
    serve.ifPresent(s -> recipients.addAll(s.recipients()));
    if (serve.isEmpty() && !connection.inbound()) {
      search.ifPresent(recipients::add);
    }
    genesisStore.ifPresent(recipients::add);
    recipients.removeIf(to -> !to.hears(connection.scope()));
    return recipients;
  }

  AdmissionPolicy admission() {
    Map<GenesisPairId, Scope> scopes = new LinkedHashMap<>();
    served.forEach((pair, to) -> scopes.put(pair, to.scope()));
    return new AdmissionPolicy(networks(), scopes, current, certificates, activations);
  }
}
