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
 * How sentences name a validator: by its address, as everywhere else, where the network is known,
 * and by the first digits of its key where not.
 *
 * @param chains networks by the hash of Alpha's genesis: a journal goes on over an upgrade to
 *     another one
 */
record Names(Optional<NetworkId> network, Map<Hash, NetworkId> chains) {
  static final Names WITHOUT_NETWORK = new Names(Optional.empty(), Map.of());

  Names on(NetworkId other) {
    return new Names(Optional.of(other), chains);
  }

  Names on(Hash chain) {
    return Optional.ofNullable(chains.get(chain)).map(this::on).orElse(this);
  }

  /** The first pair gives the network of events that name no chain. */
  Names knowing(GenesisPairId pair) {
    Map<Hash, NetworkId> all = new HashMap<>(chains);
    all.put(pair.alpha(), pair.network());
    return new Names(Optional.of(network.orElse(pair.network())), all);
  }

  String of(PublicKey key) {
    return network.map(known -> new Address(known, key).toString()).orElseGet(key::brief);
  }
}
