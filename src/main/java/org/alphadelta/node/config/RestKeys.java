package org.alphadelta.node.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.core.Labeled;

/** The configuration keys for serving the public HTTP port to other hosts. */
public final class RestKeys {
  static final SettingList KEYS = new SettingList();

  private static final Pattern ORIGIN =
      Pattern.compile("\\*|[a-z][a-z0-9+.-]*://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?");

  /** The header in which trusted proxies name the client. */
  public enum ClientHeader implements Labeled {
    EITHER,
    X_FORWARDED_FOR,
    FORWARDED,
    NONE
  }

  public static final Setting<List<AddressBlock>> TRUSTED_PROXIES =
      KEYS.add(
          "adn.rest.trusted-proxies",
          "[]",
          ValueFormat.list("IP addresses or CIDR blocks, such as 10.0.0.0/8", AddressBlock::parse),
          "Reverse proxies that may name the client of a request. Limits then apply to each "
              + "client instead of the proxy. Each proxy must add the client's address to "
              + "X-Forwarded-For or Forwarded.");
  public static final Setting<ClientHeader> CLIENT_HEADER =
      KEYS.add(
          "adn.rest.client-header",
          "either",
          ValueFormat.labelled(ClientHeader.values(), ClientHeader::label),
          "Header in which the trusted proxies name the client. With either, a request whose "
              + "two headers disagree counts as the proxy's own. With none, all requests do.");
  public static final Setting<Integer> MAX_CONNECTIONS =
      KEYS.add(
          "adn.rest.max-connections",
          "512",
          ValueFormat.integer(8, 16_384),
          "Maximum number of connections to the public REST API. Half of them may have a "
              + "request or an event stream in progress. The node never uses more than an eighth "
              + "of its open file limit for them.");
  public static final Setting<Integer> MAX_REQUESTS_PER_CLIENT =
      KEYS.add(
          "adn.rest.max-requests-per-client",
          "64",
          ValueFormat.integer(1, 8_192),
          "Maximum number of requests and event streams that a remote client may have in "
              + "progress. Further requests get status 429.");
  public static final Setting<Integer> TIME_PERCENT =
      KEYS.add(
          "adn.rest.time-percent",
          "25",
          ValueFormat.integer(1, 100),
          "Percentage of the time in which the node works for remote clients while consensus "
              + "needs the processor. Each percent also lets it read 40 requests or kilobytes per "
              + "second. An idle node serves them without pauses. Raise it only on "
              + "a node that does not sign.");
  public static final Setting<List<String>> CORS_ORIGINS =
      KEYS.add(
          "adn.rest.cors-origins",
          "[]",
          ValueFormat.list(
              "origins without a path, such as \"https://wallet.example\", or \"*\"",
              RestKeys::parseOrigin),
          "Origins whose web pages may call the public REST API. \"*\" allows all.");
  public static final Setting<Boolean> CONSOLE =
      KEYS.add(
          "adn.rest.console",
          "true",
          ValueFormat.bool(),
          "Whether the public port serves the read-only web console at /.");
  public static final Setting<String> TLS_CERTIFICATE_FILE =
      KEYS.add(
          "adn.rest.tls.certificate-file",
          "\"\"",
          ValueFormat.optionalFileName(),
          "PEM file with the certificate of the public REST API, followed by any intermediate "
              + "certificates. If it is set, the port serves only HTTPS. A relative path is "
              + "resolved against the home directory.");
  public static final Setting<String> TLS_KEY_FILE =
      KEYS.add(
          "adn.rest.tls.key-file",
          "\"\"",
          ValueFormat.optionalFileName(),
          "PEM file with the unencrypted private key of that certificate.");

  private RestKeys() {}

  /** Returns an origin as browsers send it: in lower case and without a default port (RFC 6454). */
  private static Optional<String> parseOrigin(String text) {
    return Optional.of(text.toLowerCase(Locale.ROOT))
        .filter(ORIGIN.asMatchPredicate())
        .map(origin -> origin.replaceFirst("^(?:(https://.*):443|(http://.*):80)$", "$1$2"));
  }
}
