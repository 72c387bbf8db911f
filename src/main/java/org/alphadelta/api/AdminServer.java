package org.alphadelta.api;

import java.security.MessageDigest;
import java.util.Optional;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.actor.node.ValidatorPort;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.ConnectionEviction;
import org.alphadelta.api.http.HttpGateway;
import org.alphadelta.api.http.HttpServer;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.RouteTable;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.routes.AdminRoutes;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/** The admin port, on loopback alone and behind a token: here the node signs. */
public final class AdminServer {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String SCHEME = "Bearer ";

  /** Everybody comes from this machine: who has the token leaves last. */
  private static final ConnectionEviction PLACES = new ConnectionEviction(64, 64);

  /** A shorter token could be guessed over a fast loopback. */
  private static final int MIN_TOKEN = 32;

  private final HttpGateway gateway;

  /**
   * A server that accepts this token; the validator may be on another machine than the node.
   *
   * @throws IllegalArgumentException when the token has fewer than 32 characters
   */
  public AdminServer(NodePort node, ValidatorPort validator, String token) {
    if (token.length() < MIN_TOKEN) {
      throw new IllegalArgumentException(
          "found a token of " + token.length() + " characters, expected at least " + MIN_TOKEN);
    }
    this.gateway =
        new HttpGateway(new RouteTable(new AdminRoutes(node, validator).endpoints()), gate(token));
  }

  /** Listens on 127.0.0.1; see {@link RestServer#bind}. */
  public HttpServer bind(int port) {
    return HttpServer.bind(LOOPBACK, port, gateway, PLACES);
  }

  /** Compares hashes in constant time, so that neither content nor length of the token leaks. */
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
            "a request without the right token",
            "Authorization: Bearer TOKEN")
        .withHint("port and token are in run/admin.json of the node's home")
        .answer()
        .with("WWW-Authenticate", "Bearer");
  }
}
