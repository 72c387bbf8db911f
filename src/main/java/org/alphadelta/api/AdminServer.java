package org.alphadelta.api;

import java.security.MessageDigest;
import java.util.Optional;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.ConnectionEviction;
import org.alphadelta.api.http.Forwarding;
import org.alphadelta.api.http.HttpGateway;
import org.alphadelta.api.http.HttpPort;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.RouteTable;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.routes.AdminRoutes;
import org.alphadelta.cluster.machine.AdminRequest;
import org.alphadelta.cluster.machine.HolderPort;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.NodePort;

/**
 * The admin port, through which an operator asks the node to sign. It listens only on loopback and
 * requires a bearer token.
 */
public final class AdminServer {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String SCHEME = "Bearer ";

  /**
   * The connection limits of the admin port. The limit per address equals the total, because all
   * clients connect from loopback.
   */
  private static final ConnectionEviction SLOTS = new ConnectionEviction(64, 64);

  /**
   * The minimum length of the token in characters. A shorter token could be guessed by brute force
   * over loopback.
   */
  private static final int MIN_TOKEN = 32;

  private final HttpGateway gateway;
  private final RouteTable ofValidator;
  private final ForwardedTransfers transfers;

  /**
   * Creates the admin server, which admits only requests that carry the bearer token {@code token}.
   *
   * @param holder present in a cluster, where it takes all requests for the validator
   * @throws IllegalArgumentException if the token has fewer than 32 characters
   */
  public AdminServer(NodePort node, Optional<HolderPort> holder, String token) {
    if (token.length() < MIN_TOKEN) {
      throw new IllegalArgumentException(
          "found a token of " + token.length() + " characters, expected at least " + MIN_TOKEN);
    }
    this.transfers = new ForwardedTransfers(node);
    AdminRoutes routes = new AdminRoutes(node, holder.map(transfers::pooling));
    this.gateway = new HttpGateway(new RouteTable(routes.endpoints()), gate(token));
    this.ofValidator = new RouteTable(routes.ofValidator());
  }

  /**
   * Answers a machine of the cluster, which has checked its own token. Blocks, and never forwards
   * again.
   */
  public HolderPort.AdminResponse answer(AdminRequest request) {
    return transfers.attach(request, Forwarding.receive(ofValidator, request));
  }

  /** Starts serving on 127.0.0.1. Port 0 picks any free port. */
  public <P extends HttpPort> P bind(HttpPort.Binder<P> binder, int port) {
    P bound = binder.listen(LOOPBACK, port, gateway, SLOTS, Optional.empty());
    bound.serve();
    return bound;
  }

  /**
   * Returns the check of a request's bearer token. It compares hashes in constant time, so that
   * neither the content nor the length of the token leaks.
   */
  private static HttpGateway.Gate gate(String token) {
    Hash right = Sha256.plain(Bytes.utf8(token));
    return authorization -> {
      String sent =
          authorization
              .filter(a -> a.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
              .map(a -> a.substring(SCHEME.length()).strip())
              .orElse("");
      Hash found = Sha256.plain(Bytes.utf8(sent));
      boolean known = MessageDigest.isEqual(found.bytes().toArray(), right.bytes().toArray());
      return known ? Optional.empty() : Optional.of(unauthorized());
    };
  }

  private static Answer unauthorized() {
    return Problem.of(
            Status.UNAUTHORIZED,
            "no-token",
            "a request without a valid token",
            "Authorization: Bearer TOKEN")
        .withHint(
            "The admin port and its token are in run/admin.json in the node's home directory.")
        .answer()
        .with("WWW-Authenticate", "Bearer");
  }
}
