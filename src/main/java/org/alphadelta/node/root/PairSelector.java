package org.alphadelta.node.root;

import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Selects a chain pair (an Alpha and a Delta chain) in an API request, by network and generation.
 * The generation counts how often the network has received a new genesis.
 *
 * <p>The network defaults to that of the running pair. The generation defaults to the running
 * pair's, or to the newest generation if another network is given.
 */
public record PairSelector(Optional<NetworkId> network, Optional<Integer> generation) {
  /** Selects the running chain pair. */
  public static final PairSelector RUNNING = new PairSelector(Optional.empty(), Optional.empty());

  public static PairSelector of(GenesisPairId pair) {
    return new PairSelector(Optional.of(pair.network()), Optional.of(pair.generation()));
  }

  boolean matches(GenesisPairId pair, GenesisPairId running) {
    return pair.network() == network.orElse(running.network())
        && generation.filter(wanted -> wanted != pair.generation()).isEmpty();
  }

  @Override
  public String toString() {
    return network.map(NetworkId::label).orElse("this network")
        + generation.map(number -> " g" + number).orElse("");
  }
}
