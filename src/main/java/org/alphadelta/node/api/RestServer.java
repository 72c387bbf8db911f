package org.alphadelta.node.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.api.admin.OpenApi;
import org.alphadelta.node.api.console.ConsoleFiles;
import org.alphadelta.node.api.console.VerifierFiles;
import org.alphadelta.node.api.events.EventRoutes;
import org.alphadelta.node.api.feed.FeedRoutes;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.api.journal.BrowsingRoutes;
import org.alphadelta.node.api.journal.EarlierUpgrades;
import org.alphadelta.node.api.journal.LiveJournal;
import org.alphadelta.node.api.routes.AccountRoutes;
import org.alphadelta.node.api.routes.ChainRoutes;
import org.alphadelta.node.api.routes.FullDiskRoutes;
import org.alphadelta.node.api.routes.GovernanceRoutes;
import org.alphadelta.node.api.routes.HistoryRoutes;
import org.alphadelta.node.api.routes.JournalRoutes;
import org.alphadelta.node.api.routes.MappingRoutes;
import org.alphadelta.node.api.routes.NetworkRoutes;
import org.alphadelta.node.api.routes.NodeClient;
import org.alphadelta.node.api.routes.NodeRoutes;
import org.alphadelta.node.api.routes.SearchRoutes;
import org.alphadelta.node.api.routes.SupplyRoutes;
import org.alphadelta.node.api.routes.ValidatorRoutes;
import org.alphadelta.node.metrics.HttpMetrics;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.runtime.ProcessorDemand;

/** The public HTTP port. It serves queries and accepts signed transactions, but never signs. */
public final class RestServer {
  private final HttpGateway gateway;
  private final RestSettings settings;

  /** Creates the port. {@code checks} are the journal checks that only this build has. */
  public RestServer(
      NodePort node,
      EventCodecs codecs,
      List<Supplier<SemanticCheck>> checks,
      RestSettings settings) {
    this(
        endpoints(node, codecs, checks),
        Optional.of(node.metrics().http()),
        node.processorDemand(),
        settings);
  }

  private RestServer(
      List<HttpOperation> routes,
      Optional<HttpMetrics> metrics,
      ProcessorDemand demand,
      RestSettings settings) {
    List<HttpOperation> all = new ArrayList<>(routes);
    if (settings.hasConsole()) {
      all.replaceAll(VerifierFiles::withFileOriginIfNeeded);
      all.addAll(new ConsoleFiles(ConsoleFiles.Mode.NODE).endpoints());
    }
    this.gateway =
        new HttpGateway(
            new RouteTable(all),
            authorization -> Optional.empty(),
            settings.clients(),
            metrics,
            demand);
    this.settings = settings;
  }

  /** Returns the port of a node that waits for disk space; see {@link FullDiskRoutes}. */
  public static RestServer ofFullDisk(LongSupplier freeBytes, RestSettings settings) {
    return new RestServer(
        FullDiskRoutes.endpoints(freeBytes),
        Optional.empty(),
        ProcessorDemand.alwaysBusy(),
        settings);
  }

  /**
   * Starts serving. Port 0 picks any free port.
   *
   * @throws org.alphadelta.node.api.http.BindFailure if the port is in use or the host is not local
   */
  public HttpServer bind(String host, int port) {
    return listen(HttpServer::listen, host, port).serve();
  }

  /** Binds the port without serving yet. Clients wait until {@link HttpServer#serve} is called. */
  public <P extends HttpPort> P listen(HttpPort.Binder<P> binder, String host, int port) {
    return binder.listen(
        host, port, gateway, settings.connectionLimits(), settings.tls().map(PemTls::context));
  }

  public static List<HttpOperation> endpoints(
      NodePort node, EventCodecs codecs, List<Supplier<SemanticCheck>> checks) {
    NodeClient client = new NodeClient(node);
    List<HttpOperation> all = new ArrayList<>();
    all.addAll(new NetworkRoutes(client).endpoints());
    all.addAll(new MappingRoutes(client).endpoints());
    all.addAll(new ChainRoutes(client).endpoints());
    all.addAll(new HistoryRoutes(client).endpoints());
    all.addAll(new FeedRoutes(node).endpoints());
    all.addAll(new AccountRoutes(client).endpoints());
    all.addAll(new SearchRoutes(client).endpoints());
    all.addAll(new SupplyRoutes(client).endpoints());
    all.addAll(new GovernanceRoutes(client).endpoints());
    all.addAll(new ValidatorRoutes(client).endpoints());
    var journal =
        new LiveJournal(node, codecs, new JournalVerifier(codecs, Ed25519.verifier(), checks));
    all.addAll(new NodeRoutes(node, new EarlierUpgrades(journal)::list).endpoints());
    all.addAll(new JournalRoutes(node, codecs).endpoints());
    all.addAll(new BrowsingRoutes(journal).endpoints());
    all.addAll(new EventRoutes(node, codecs).endpoints());
    all.add(OpenApi.endpoint(List.copyOf(all)));
    return all;
  }
}
