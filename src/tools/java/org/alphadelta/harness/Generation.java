package org.alphadelta.harness;

import org.alphadelta.core.chain.NetworkId;

/**
 * A network and its generation number, such as {@code testnet g1}. The number counts how often an
 * upgrade has replaced the network's genesis, starting from 0.
 */
public record Generation(NetworkId network, int number) {

  @Override
  public String toString() {
    return network + " g" + number;
  }
}
