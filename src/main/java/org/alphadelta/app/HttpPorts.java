package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Secrets;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.node.api.AdminServer;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminTokens;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.root.LiveNode;
import org.alphadelta.node.root.Node;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;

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

  /** Opens both ports, and returns the address of the public one. */
  ListenAddress open(
      ActorSystem<Node.Command> system, LiveNode node, RestSettings settings, Upkeep upkeep) {
    HttpPort rest =
        new RestServer(node, context.codecs(), context.checks(), settings)
            .listen(binder, config.rest().host(), config.rest().port());
    shutdown.closeOnShutdown(system, rest);
    String token = Secrets.register(AdminTokens.generateToken());
    URI url = config.rest().localUrl(rest.port());
    Optional<Hash> certificate = settings.tls().map(PemTls::fingerprint);
    String machine = config.settings().get(ClusterKeys.MACHINE);
    AdminTokens tokens = new AdminTokens(token, machine, home.adminTokens());
    tokens.reportTo(upkeep);
    // An expired certificate must not keep a validator down.
    settings
        .tls()
        .ifPresent(
            tls ->
                upkeep.watchExpiries(
                    () -> List.of(new Expiry("public port's certificate", tls.expiry()))));
    AdminServer routes =
        new AdminServer(
            node,
            new AccessRoutes(
                tokens,
                new AccessApi.HomeFactsJson(url.toString(), certificate, config.hasRemoteSigner()),
                () -> ProcessReport.collect(context.build(), config)));
    HttpPort admin = routes.bind(binder, config.settings().get(ConfigKeys.ADMIN_PORT));
    shutdown.closeOnShutdown(system, admin);
    HomeLock.announcePort(home, rest.port());
    if (admin.port() != rest.port()) { // on two addresses, they may share a number
      HomeLock.announcePort(home, admin.port());
    }
    try {
      AdminFile.write(home.adminFile(), admin.port(), token, url, certificate);
    } catch (IOException e) {
      throw new DiskFailure("write", home.adminFile(), e);
    }
    rest.serve(); // last, so that the command line works as soon as the public port responds
    return new ListenAddress(config.rest().host(), rest.port());
  }
}
