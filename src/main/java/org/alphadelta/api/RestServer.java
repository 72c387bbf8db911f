package org.alphadelta.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.api.http.ConnectionEviction;
import org.alphadelta.api.http.HttpConnection;
import org.alphadelta.api.http.HttpGateway;
import org.alphadelta.api.http.HttpServer;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.RouteTable;
import org.alphadelta.api.routes.ChainRoutes;
import org.alphadelta.api.routes.GovernanceRoutes;
import org.alphadelta.api.routes.JournalRoutes;
import org.alphadelta.api.routes.MappingRoutes;
import org.alphadelta.api.routes.NetworkRoutes;
import org.alphadelta.api.routes.NodeClient;
import org.alphadelta.api.routes.NodeRoutes;
import org.alphadelta.api.routes.OpenApi;
import org.alphadelta.journal.EventCodecs;

/** The public port: answers queries and takes signed transactions. It never signs. */
public final class RestServer {
  /** More than a validator's dashboards and its network's followers need. */
  private static final ConnectionEviction PLACES = new ConnectionEviction(256, 64);

  private final HttpGateway gateway;

  public RestServer(NodePort node, EventCodecs codecs) {
    this.gateway =
        new HttpGateway(new RouteTable(endpoints(node, codecs)), authorization -> Optional.empty());
  }

  /**
   * Listens; port 0 takes a free one.
   *
   * @throws BindFailure when the port is in use or the host is not local
   */
  public HttpServer bind(String host, int port) {
    return listen(host, port).serve();
  }

  /** As {@link #bind}; clients wait until {@link HttpServer#serve}. */
  public HttpServer listen(String host, int port) {
    return HttpServer.listen(host, port, gateway, PLACES, HttpConnection.Deadlines.STANDARD);
  }

  public static List<Operation> endpoints(NodePort node, EventCodecs codecs) {
    NodeClient client = new NodeClient(node);
    List<Operation> all = new ArrayList<>();
    all.addAll(new NetworkRoutes(client).endpoints());
    all.addAll(new MappingRoutes(client).endpoints());
    all.addAll(new ChainRoutes(client).endpoints());
    all.addAll(new GovernanceRoutes(client).endpoints());
    all.addAll(new NodeRoutes(client).endpoints());
    all.addAll(new JournalRoutes(node, codecs).endpoints());
    all.add(OpenApi.endpoint(List.copyOf(all)));
    return all;
  }
}
