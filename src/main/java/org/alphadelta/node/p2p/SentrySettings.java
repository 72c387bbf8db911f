package org.alphadelta.node.p2p;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Set;
import org.alphadelta.core.PublicKey;

/**
 * The node keys of the operator's machines in front of this node and behind it.
 *
 * @param sentries the sentries behind which this node stands; each is also a configured peer
 * @param privatePeers the nodes for which this node is a sentry
 */
public record SentrySettings(Set<PublicKey> sentries, Set<PublicKey> privatePeers) {

  public static final SentrySettings NONE = new SentrySettings(Set.of(), Set.of());

  public SentrySettings {
    sentries = Set.copyOf(sentries);
    privatePeers = Set.copyOf(privatePeers);
  }

  /** Returns whether only the configured peers may learn this node's address. */
  public boolean isBehindSentries() {
    return !sentries.isEmpty();
  }

  /**
   * Returns whether this host may connect. TLS would tell a port scanner which validator it has
   * found.
   */
  public boolean allowsInboundFrom(InetAddress host) {
    boolean isUniqueLocal =
        host instanceof Inet6Address && (host.getAddress()[0] & 0xfe) == 0xfc; // RFC 4193
    return !isBehindSentries()
        || host.isLoopbackAddress()
        || host.isSiteLocalAddress()
        || isUniqueLocal;
  }
}
