package org.alphadelta.node.api;

import java.util.Optional;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminRoutes;
import org.alphadelta.node.api.http.ConnectionEviction;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.root.NodePort;

/**
 * The admin port, through which an operator asks the node to sign. It listens only on loopback and
 * requires a bearer token.
 */
public final class AdminServer {
  private static final String LOOPBACK = "127.0.0.1";

  /**
   * The limits for connections that have not shown a token yet. The oldest gives way, so there is
   * room for many: a flood must not displace a new connection before its first request arrives.
   */
  private static final ConnectionEviction SLOTS = new ConnectionEviction(1024, 1024);

  private final HttpGateway gateway;

  public AdminServer(NodePort node, AccessRoutes access) {
    this.gateway =
        new HttpGateway(new RouteTable(new AdminRoutes(node, access).endpoints()), access.tokens());
    access.tokens().journalOfflineRevocations(node::appendAudit);
  }

  /** Starts serving on 127.0.0.1. Port 0 picks any free port. */
  public <P extends HttpPort> P bind(HttpPort.Binder<P> binder, int port) {
    P bound = binder.listen(LOOPBACK, port, gateway, SLOTS, Optional.empty());
    bound.serve();
    return bound;
  }
}
