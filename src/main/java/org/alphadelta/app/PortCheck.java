package org.alphadelta.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.Setting;

/**
 * Checks that the configured ports are free before the node changes any file. Each port is released
 * at once, so the real bind can still fail.
 */
final class PortCheck {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int ANY_PORT = 0;

  private PortCheck() {}

  /**
   * Throws an error that names the configuration key of the first port that cannot be bound. At
   * boot, an address may appear or a name may resolve a moment late, so it waits for those first.
   */
  static void requireFree(NodeConfig config, Consumer<String> say) {
    StartupWait wait = new StartupWait(say);
    requireBindable(ConfigKeys.P2P_PORT, BindHosts.forPeers(config), config.p2p().port(), wait);
    requireBindable(ConfigKeys.REST_PORT, config.rest().host(), config.rest().port(), wait);
    requireBindable(
        ConfigKeys.ADMIN_PORT, LOOPBACK, config.settings().get(ConfigKeys.ADMIN_PORT), wait);
  }

  static void requireBindable(Setting<Integer> key, String host, int port, StartupWait wait) {
    wait.awaitOrTimeOut(() -> isBindable(host), host + " is not an address of this machine");
    Optional<BindFailure> failure = findBindFailure(host, port);
    if (failure.isPresent()) {
      throw new OperatorError(
          failure.get().exitCode(), key.key() + ": " + failure.get().getMessage());
    }
  }

  static boolean isBindable(String host) {
    return findBindFailure(host, ANY_PORT).isEmpty();
  }

  static Optional<BindFailure> findBindFailure(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true); // connections of the previous process may still linger
      InetSocketAddress address = new InetSocketAddress(host, port);
      if (address.isUnresolved()) {
        throw new UnknownHostException("unknown host");
      }
      socket.bind(address);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(new BindFailure(host, port, e));
    }
  }
}
