package org.alphadelta.actor.peer;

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
  boolean isPrivate() {
    return !sentries.isEmpty();
  }
}
