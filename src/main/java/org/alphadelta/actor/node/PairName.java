package org.alphadelta.actor.node;

import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * How a reader names one of a node's pairs. Without a generation it is the running pair, or the
 * newest of a network that the node ran before; without a network it is one of the running pair's
 * network.
 */
public record PairName(Optional<NetworkId> network, Optional<Integer> generation) {
  /** The pair that runs, whichever that is. */
  public static final PairName RUNNING = new PairName(Optional.empty(), Optional.empty());

  boolean fits(GenesisPairId pair, GenesisPairId running) {
    return pair.network() == network.orElse(running.network())
        && generation.filter(wanted -> wanted != pair.generation()).isEmpty();
  }

  @Override
  public String toString() {
    return network.map(NetworkId::label).orElse("this network")
        + generation.map(number -> " g" + number).orElse("");
  }
}
