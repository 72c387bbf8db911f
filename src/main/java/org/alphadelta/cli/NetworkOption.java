package org.alphadelta.cli;

import org.alphadelta.core.chain.NetworkId;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for {@code --network}, which selects the network for which a node directory or a
 * genesis is created.
 */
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
