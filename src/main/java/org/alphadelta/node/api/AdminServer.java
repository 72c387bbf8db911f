package org.alphadelta.node.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminRoutes;
import org.alphadelta.node.api.http.ConnectionEviction;
import org.alphadelta.node.api.http.Forwarding;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.http.RouteTable;
import org.alphadelta.node.cluster.machine.AdminRequest;
import org.alphadelta.node.cluster.machine.HolderPort;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.runtime.RequestDeadline;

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

  private final NodePort node;
  private final HttpGateway gateway;
  private final RouteTable ofValidator;
  private final ForwardedTransfers transfers;

  /**
   * Creates the admin server. A machine journals the requests that reach its port. A holder also
   * journals those that it carries out in the validator's journal.
   *
   * @param holder present in a cluster, where it takes all requests for the validator
   */
  public AdminServer(NodePort node, Optional<HolderPort> holder, AccessRoutes access) {
    this.node = node;
    this.transfers = new ForwardedTransfers(node);
    AdminRoutes routes =
        new AdminRoutes(node, holder.map(transfers::copyingTransfersToMempool), access);
    this.gateway = new HttpGateway(new RouteTable(routes.endpoints()), access.tokens());
    this.ofValidator = new RouteTable(routes.holderEndpoints());
    access.tokens().journalOfflineRevocations(events -> node.appendAudit(events, false));
  }

  /** Adds requests that have come through a cluster's database to the validator's journal. */
  public CompletionStage<Boolean> auditAsHolder(List<AdminEvent> events) {
    return node.appendAudit(events, true);
  }

  /**
   * Answers a machine of the cluster, which has checked its own token. Blocks, and never forwards
   * again.
   */
  public HolderPort.AdminResponse handleForwarded(AdminRequest request, RequestDeadline deadline) {
    return transfers.withPendingTransfer(
        request, Forwarding.serveForwarded(ofValidator, request, deadline));
  }

  /** Starts serving on 127.0.0.1. Port 0 picks any free port. */
  public <P extends HttpPort> P bind(HttpPort.Binder<P> binder, int port) {
    P bound = binder.listen(LOOPBACK, port, gateway, SLOTS, Optional.empty());
    bound.serve();
    return bound;
  }
}
