package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.alphadelta.api.AdminServer;
import org.alphadelta.api.RestServer;
import org.alphadelta.api.RestSettings;
import org.alphadelta.api.http.HttpPort;
import org.alphadelta.api.json.AccessApi;
import org.alphadelta.api.routes.AccessRoutes;
import org.alphadelta.api.routes.AdminTokens;
import org.alphadelta.cli.CliContext;
import org.alphadelta.client.AdminFile;
import org.alphadelta.cluster.machine.HolderPort;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Secrets;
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
    shutdown.closeOnShutdown(system, rest);
    String token = Secrets.register(AdminTokens.generateToken());
    URI url = config.rest().localUrl(rest.port());
    Optional<Hash> certificate = settings.tls().map(PemTls::fingerprint);
    String machine = holder.isPresent() ? config.settings().get(ClusterKeys.MACHINE) : "";
    AdminServer routes =
        new AdminServer(
            node,
            holder,
            new AccessRoutes(
                new AdminTokens(token, machine, home.adminTokens()),
                new AccessApi.HomeFactsJson(url.toString(), certificate, config.hasRemoteSigner()),
                () -> ProcessReport.collect(context.build(), config)));
    HttpPort admin = routes.bind(binder, config.settings().get(ConfigKeys.ADMIN_PORT));
    shutdown.closeOnShutdown(system, admin);
    try {
      AdminFile.write(home.adminFile(), admin.port(), token, url, certificate);
    } catch (IOException e) {
      throw new DiskFailure("write", home.adminFile(), e);
    }
    rest.serve(); // last, so that the command line works as soon as the public port responds
    return new Opened(new ListenAddress(config.rest().host(), rest.port()), routes);
  }
}
