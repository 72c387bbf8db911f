package org.alphadelta.node.config;

import java.util.regex.Pattern;

/**
 * Recognizes the environment variables with which Kubernetes (service links) and Docker (container
 * links) describe other services. For a service named {@code adn} or {@code adn-something}, they
 * begin with {@code ADN_}, although nobody meant them as settings.
 */
final class ServiceLinks {
  /** Names that no setting has, such as {@code ADN_PORT_4130_TCP_ADDR}. */
  private static final Pattern NAME =
      Pattern.compile(
          ".+_(SERVICE_HOST|SERVICE_PORT(_.+)?|ENV_.+"
              + "|PORT_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?(_START|_END)?)");

  private static final Pattern ENDPOINT = Pattern.compile("(tcp|udp|sctp)://.+:[0-9]+");
  private static final Pattern CONTAINER = Pattern.compile("/[^/]+/[^/]+");

  private ServiceLinks() {}

  /**
   * Returns whether a variable is such a description. A name that ends in {@code _PORT} or {@code
   * _NAME} can also be a setting, as {@code ADN_P2P_PORT} is, so its value decides.
   */
  static boolean isInjected(String name, String value) {
    return NAME.matcher(name).matches()
        || (name.endsWith("_PORT") && ENDPOINT.matcher(value).matches())
        || (name.endsWith("_NAME") && CONTAINER.matcher(value).matches());
  }
}
