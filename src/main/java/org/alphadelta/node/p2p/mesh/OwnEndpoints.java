package org.alphadelta.node.p2p.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.p2p.EndpointKey;
import org.alphadelta.node.p2p.KeySigning;
import org.alphadelta.node.p2p.KnownEndpoint;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * Keeps this validator's signed endpoints: one for each key that it shows, on each network that it
 * serves. An endpoint's serial number is the time of signing, so it supersedes older endpoints.
 */
final class OwnEndpoints {
  /**
   * What the endpoints are signed for.
   *
   * @param members the keys that are members. Peers may have dropped their endpoints before that.
   */
  private record Occasion(
      Set<NetworkId> networks,
      List<Signer> keys,
      List<Signer> members,
      List<Endpoint.Sentry> sentries) {}

  private final PeerSettings settings;
  private final ServedPairs served;
  private List<SignedEndpoint> signed = List.of();
  private Occasion occasion = new Occasion(Set.of(), List.of(), List.of(), List.of());
  private final Map<PublicKey, Endpoint.Sentry> sentries = new TreeMap<>();
  private long dueMillis;
  private boolean asking;

  OwnEndpoints(PeerSettings settings, ServedPairs served) {
    this.settings = settings;
    this.served = served;
  }

  /**
   * Notes the address that an own sentry advertises. The configured one may be in a private
   * network.
   */
  void recordSentryAddress(PeerConnection peer) {
    if (peer.isOwnSentry()) {
      peer.standing()
          .advertisedAddress()
          .ifPresent(
              address ->
                  sentries.put(peer.nodeKey(), new Endpoint.Sentry(peer.nodeKey(), address)));
    }
  }

  /**
   * Returns the endpoints to sign now, because they are due for renewal or the keys or networks
   * have changed. Unless there are none, the caller must pass the outcome to {@link #onSigned}.
   */
  List<Supplier<SignedEndpoint>> takeDueSigningTasks(List<Signer> keys, long nowMillis) {
    Occasion now =
        new Occasion(
            served.networks(),
            keys,
            keys.stream().filter(key -> served.isMember(key.publicKey())).toList(),
            List.copyOf(sentries.values()));
    if (asking
        || (settings.advertised().isEmpty() && sentries.isEmpty())
        || (now.equals(occasion) && nowMillis < dueMillis)) {
      return List.of();
    }
    occasion = now;
    signed = signed.stream().filter(this::isOfCurrentKey).toList();
    List<Supplier<SignedEndpoint>> tasks = new ArrayList<>();
    for (NetworkId network : now.networks()) {
      for (Signer key : keys) {
        Endpoint endpoint =
            new Endpoint(
                network,
                key.publicKey(),
                settings.nodeKey(),
                settings.advertised(),
                settings.clock().millis(),
                now.sentries());
        tasks.add(() -> SignedEndpoint.sign(endpoint, key));
      }
    }
    asking = !tasks.isEmpty();
    return tasks;
  }

  /** Stores the signed endpoints. An older endpoint stays until its successor is signed. */
  void onSigned(KeySigning.Signed<SignedEndpoint> outcome, long nowMillis) {
    asking = false;
    dueMillis = nowMillis + outcome.retry().orElse(KnownEndpoint.RENEWAL).toMillis();
    Map<EndpointKey, SignedEndpoint> newest = new TreeMap<>();
    Stream.concat(signed.stream(), outcome.results().stream())
        .forEach(one -> newest.put(EndpointKey.of(one), one));
    signed = List.copyOf(newest.values());
  }

  List<SignedEndpoint> endpointsFor(NetworkId network) {
    return signed.stream().filter(one -> one.endpoint().network() == network).toList();
  }

  private boolean isOfCurrentKey(SignedEndpoint one) {
    return occasion.keys().stream()
        .anyMatch(key -> key.publicKey().equals(one.endpoint().validator()));
  }
}
