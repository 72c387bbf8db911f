package org.alphadelta.operator.access;

import java.util.Optional;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Settings;
import org.alphadelta.protocol.wire.ListenAddress;

/** Tells the operator how the remote signer reaches a machine. */
public final class SignerTarget {
  private SignerTarget() {}

  /** Returns the machine's value for {@code adn signer serve --node}, if it has a remote signer. */
  public static Optional<String> findDialAddress(NodeConfig config) {
    Settings settings = config.settings();
    String host = settings.get(RemoteSignerKeys.HOST);
    ListenAddress address =
        new ListenAddress(
            NodeConfig.isWildcard(host) ? settings.get(ClusterKeys.HOST) : host,
            settings.get(RemoteSignerKeys.PORT));
    return KeyFile.readPublicKey(config.nodeKeyFile())
        .filter(any -> config.hasRemoteSigner())
        .map(key -> key.hex() + "@" + address);
  }
}
