package org.alphadelta.protocol.consensus.engine;

import java.util.Optional;
import org.alphadelta.core.PublicKey;

/**
 * The sender of a message: the name of its connection, and its validator key if it authenticated
 * with one.
 */
public record PeerIdentity(String name, Optional<PublicKey> validator)
    implements Comparable<PeerIdentity> {
  @Override
  public int compareTo(PeerIdentity other) {
    return name.compareTo(other.name);
  }
}
