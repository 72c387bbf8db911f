package org.alphadelta.journal;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Formats a validator's key for the description of a journal event: as an address if the network is
 * known, otherwise as the first digits of the key.
 *
 * @param chains maps each Alpha genesis hash to its network, because a journal can span an upgrade
 *     to another network
 */
record Names(Optional<NetworkId> network, Map<Hash, NetworkId> chains) {
  static final Names WITHOUT_NETWORK = new Names(Optional.empty(), Map.of());

  Names withNetwork(NetworkId other) {
    return new Names(Optional.of(other), chains);
  }

  Names forChain(Hash chain) {
    return Optional.ofNullable(chains.get(chain)).map(this::withNetwork).orElse(this);
  }

  /**
   * Returns a copy that formats keys in events of this chain pair as addresses of the pair's
   * network. If no default network is set yet, that network also becomes the default, which is used
   * for events that name no chain.
   */
  Names withNetworkOfPair(GenesisPairId pair) {
    Map<Hash, NetworkId> all = new HashMap<>(chains);
    all.put(pair.alpha(), pair.network());
    return new Names(Optional.of(network.orElse(pair.network())), all);
  }

  String format(PublicKey key) {
    return network.map(known -> new Address(known, key).toString()).orElseGet(key::brief);
  }
}
