package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.alphadelta.api.AdminServer;
import org.alphadelta.api.RestServer;
import org.alphadelta.api.RestSettings;
import org.alphadelta.api.http.HttpPort;
import org.alphadelta.cli.CliContext;
import org.alphadelta.client.AdminFile;
import org.alphadelta.cluster.machine.HolderPort;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.crypto.PemTls;
import org.alphadelta.node.LiveNode;
import org.alphadelta.node.Node;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.wire.ListenAddress;

/**
 * Opens a node's public and admin HTTP ports, and writes the file from which the command line finds
 * them.
 */
record HttpPorts(
    CliContext context,
    NodeConfig config,
    HomeLayout home,
    NodeShutdown shutdown,
    HttpPort.Binder<?> binder) {
  private static final int TOKEN_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The address of the public port, and the routes of the admin port. */
  record Opened(ListenAddress rest, AdminServer admin) {}

  /** Opens both ports. In a cluster, all requests for the validator go through {@code holder}. */
  Opened open(
      ActorSystem<Node.Command> system,
      LiveNode node,
      Optional<HolderPort> holder,
      RestSettings settings) {
    HttpPort rest =
        new RestServer(node, context.codecs(), context.checks(), settings)
            .listen(binder, config.rest().host(), config.rest().port());
    shutdown.closeFirst(system, rest);
    String token = token();
    AdminServer routes = new AdminServer(node, holder, token);
    HttpPort admin = routes.bind(binder, config.settings().get(ConfigKeys.ADMIN_PORT));
    shutdown.closeFirst(system, admin);
    try {
      AdminFile.write(
          home.admin(),
          admin.port(),
          token,
          config.rest().local(rest.port()),
          settings.tls().map(PemTls::fingerprint));
    } catch (IOException e) {
      throw new DiskFailure("write", home.admin(), e);
    }
    rest.serve(); // last, so that the command line works as soon as the public port responds
    return new Opened(new ListenAddress(config.rest().host(), rest.port()), routes);
  }

  private static String token() {
    byte[] token = new byte[TOKEN_BYTES];
    RANDOM.nextBytes(token);
    return HexFormat.of().formatHex(token);
  }
}
