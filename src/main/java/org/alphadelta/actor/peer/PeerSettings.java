package org.alphadelta.actor.peer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.wire.Endpoint;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.SignedEndpoint;

/**
 * Settings for connections to other nodes: this node's key and certificate, its listening and
 * advertised addresses, the configured peers (with the expected key, if given), the addresses that
 * it has learned, and limits. {@code clock} dates the advertised address, {@code ticks} measures
 * everything else.
 */
public record PeerSettings(
    Signer nodeKeys,
    NodeTls tls,
    ListenAddress listen,
    Optional<ListenAddress> advertised,
    Map<ListenAddress, Optional<PublicKey>> peers,
    KnownEndpoints endpoints,
    HeapShare memory,
    Duration handshakeTimeout,
    Duration silence,
    String software,
    InstantSource clock,
    MonotonicClock ticks) {
  public PeerSettings {
    peers = Map.copyOf(peers);
  }

  int maxPeers() {
    return memory.maxPeers();
  }

  public PublicKey nodeKey() {
    return nodeKeys.publicKey();
  }

  /**
   * The advertised endpoint of a validator on a network. The serial is the time of the start, so
   * that the newest counts.
   */
  Optional<SignedEndpoint> ownEndpoint(Optional<Signer> validator, NetworkId network) {
    return validator.flatMap(
        signer ->
            advertised.map(
                address ->
                    SignedEndpoint.sign(
                        new Endpoint(
                            network, signer.publicKey(), nodeKey(), address, clock.millis()),
                        signer)));
  }
}
