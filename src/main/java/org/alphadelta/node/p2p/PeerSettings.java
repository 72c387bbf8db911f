package org.alphadelta.node.p2p;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * The settings for connections to other nodes.
 *
 * @param peers the configured peers, each with its expected node key if the operator gave one
 * @param endpoints the addresses learned through gossip
 * @param silence the idle time after which a connection is closed
 * @param clock the wall clock, used to timestamp the address that this validator gossips
 * @param ticks the monotonic clock, used to measure all durations
 */
public record PeerSettings(
    Signer nodeKeys,
    NodeTls tls,
    ListenAddress listen,
    Optional<ListenAddress> advertised,
    Map<ListenAddress, Optional<PublicKey>> peers,
    SentrySettings sentries,
    HeapShare memory,
    Duration handshakeTimeout,
    Duration silence,
    String software,
    InstantSource clock,
    MonotonicClock ticks,
    PeerInterceptor interceptor) {
  public PeerSettings {
    peers = Map.copyOf(peers);
    advertised = advertised.filter(address -> !sentries.isBehindSentries());
  }

  public int maxPeers() {
    return memory.maxPeers();
  }

  public PublicKey nodeKey() {
    return nodeKeys.publicKey();
  }
}
