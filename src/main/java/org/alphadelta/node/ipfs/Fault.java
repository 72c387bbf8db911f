package org.alphadelta.node.ipfs;

/**
 * The ways in which a request to a gateway or an IPFS node fails. The texts are fixed, because a
 * server's own words could repeat the credentials that it received.
 */
public enum Fault {
  UNREACHABLE("cannot be reached"),
  TLS("failed the TLS handshake (for a private authority, set SSL_CERT_FILE)"),
  BROKEN("sent an incomplete or malformed HTTP response"),
  TOO_SLOW("did not finish its response in time"),
  TOO_LARGE("sent a response that is too large"),
  REDIRECTED("sent a redirect, which adn does not follow"),
  DENIED("denied access (status 401 or 403)"),
  NOT_FOUND("did not find the file"),
  REFUSED("answered with an error status"),
  COMPRESSED("sent a compressed response, which adn does not unpack"),
  WRONG_CONTENT("sent bytes that do not match the content id");

  private final String predicate;

  Fault(String predicate) {
    this.predicate = predicate;
  }

  /** Returns the words that follow the server's name in a sentence. */
  public String description() {
    return predicate;
  }

  /** Returns the fault for an HTTP status other than 200. */
  static Fault ofStatus(int status) {
    return switch (status) {
      case 301, 302, 303, 307, 308 -> REDIRECTED;
      case 401, 403 -> DENIED;
      // An online gateway answers 504 when its search has found no provider.
      case 404, 410, 504 -> NOT_FOUND;
      default -> REFUSED;
    };
  }
}
