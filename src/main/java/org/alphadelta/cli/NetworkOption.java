package org.alphadelta.cli;

import org.alphadelta.core.chain.NetworkId;
import picocli.CommandLine.Option;

/** A picocli mixin for {@code --network}, the network of a new home or genesis. */
public final class NetworkOption {
  @Option(
      names = "--network",
      required = true,
      paramLabel = "NETWORK",
      description = "The network: mainnet, testnet or devnet.")
  private NetworkId network = NetworkId.DEVNET;

  public NetworkId id() {
    return network;
  }
}
