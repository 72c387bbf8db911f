package org.alphadelta.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import org.alphadelta.api.http.BindFailure;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.config.Setting;
import org.alphadelta.core.OperatorError;

/**
 * Checks that the configured ports are free before the node changes any file. Each port is released
 * at once, so the real bind can still fail.
 */
final class PortCheck {
  private static final String LOOPBACK = "127.0.0.1";

  private PortCheck() {}

  /** Throws an error that names the configuration key of the first port that cannot be bound. */
  static void requireFree(NodeConfig config) {
    require(ConfigKeys.P2P_PORT, config.p2p().host(), config.p2p().port());
    require(ConfigKeys.REST_PORT, config.rest().host(), config.rest().port());
    require(ConfigKeys.ADMIN_PORT, LOOPBACK, config.adminPort());
    if (config.clustered()) {
      String host = config.settings().get(ClusterKeys.HOST);
      require(ClusterKeys.PORT, host, config.clusterPort());
      require(
          ClusterKeys.MANAGEMENT_PORT, host, config.settings().get(ClusterKeys.MANAGEMENT_PORT));
    }
  }

  private static void require(Setting<Integer> key, String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // connections of the previous process may still linger
      InetSocketAddress address = new InetSocketAddress(host, port);
      if (address.isUnresolved()) {
        throw new UnknownHostException("unknown host");
      }
      socket.bind(address);
    } catch (IOException e) {
      BindFailure failure = new BindFailure(host, port, e);
      throw new OperatorError(failure.exitCode(), key.key() + ": " + failure.getMessage());
    }
  }
}
