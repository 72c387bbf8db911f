package org.alphadelta.node.config;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * One machine of a cluster, as the configuration lists it: {@code NAME=NODE_KEY@host:port}.
 *
 * @param name is public, unlike the address
 * @param nodeKey authenticates the machine on the cluster port
 * @param address the cluster port, as the other machines dial it
 */
public record MachineAddress(String name, PublicKey nodeKey, ListenAddress address) {
  /** The most machines that a cluster may have. */
  public static final int MAX_MACHINES = 3;

  static Optional<MachineAddress> parse(String text) {
    int end = text.indexOf('=');
    Optional<String> name = ValueFormat.name(1).parse(text.substring(0, Math.max(0, end)).strip());
    return PeerAddress.parse(text.substring(end + 1))
        .filter(peer -> name.isPresent() && !NodeConfig.isWildcard(peer.address().host()))
        .flatMap(
            peer ->
                peer.nodeKey()
                    .map(key -> new MachineAddress(name.orElseThrow(), key, peer.address())));
  }

  /** Returns whether the two have a name, a key or an address in common. */
  public boolean overlaps(MachineAddress other) {
    return name.equals(other.name)
        || nodeKey.equals(other.nodeKey)
        || address.equals(other.address);
  }

  @Override
  public String toString() {
    return name + "=" + nodeKey.hex() + "@" + address;
  }
}
