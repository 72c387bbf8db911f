package org.alphadelta.cli;

import org.alphadelta.core.chain.NetworkId;
import picocli.CommandLine.Option;

/** {@code --network}: the network that something new is made for. A mixin. */
public final class NetworkOption {
  @Option(
      names = "--network",
      required = true,
      paramLabel = "NETWORK",
      description = "mainnet, testnet or devnet.")
  private NetworkId network = NetworkId.DEVNET;

  public NetworkId id() {
    return network;
  }
}
