package org.alphadelta.node.ipfs;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Secrets;

/**
 * The base URL of an IPFS gateway or of Kubo's RPC API. Its user, path and query may hold
 * credentials, so {@link #toString} gives only the scheme, host and port.
 */
public final class IpfsUrl {
  /** Describes a valid URL. It follows the word "expected" in an error message. */
  public static final String EXPECTED = "http or https URLs, such as \"http://127.0.0.1:8080\"";

  private static final String BASIC = "Basic ";

  private final URI url;

  private IpfsUrl(URI url) {
    this.url = url;
    Stream.of(url.getRawUserInfo(), url.getUserInfo(), url.getRawPath(), url.getRawQuery())
        .filter(Objects::nonNull)
        .forEach(Secrets::register);
    authorization().ifPresent(header -> Secrets.register(header.substring(BASIC.length())));
  }

  /** Parses an http or https URL. Returns empty if it is malformed or has a fragment. */
  public static Optional<IpfsUrl> parse(String text) {
    try {
      return Optional.of(new URI(text.strip()))
          .filter(url -> url.getHost() != null && url.getRawFragment() == null)
          .filter(url -> url.getPort() != 0 && url.getPort() <= 65535)
          .map(IpfsUrl::new)
          .filter(url -> url.isHttps() || url.scheme().equals("http"));
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  boolean isHttps() {
    return scheme().equals("https");
  }

  /**
   * Returns the URL of a resource, without user and password. The base URL may already end in
   * {@code prefix}.
   *
   * @param prefix the path of the service, such as {@code /ipfs}
   */
  URI resolve(String prefix, String name, String query) {
    // Under the name "localhost", Kubo redirects to a subdomain that the JDK cannot resolve.
    boolean isLocalhost = !isHttps() && url.getHost().equalsIgnoreCase("localhost");
    String path = url.getRawPath().replaceFirst("/+$", "");
    return URI.create(
        origin(isLocalhost ? "127.0.0.1" : url.getHost())
            + (path.endsWith(prefix) ? path : path + prefix)
            + "/"
            + name
            + "?"
            + query
            + (url.getRawQuery() == null ? "" : "&" + url.getRawQuery()));
  }

  /** Returns the Authorization header for the URL's user and password, if it has any. */
  Optional<String> authorization() {
    return Optional.ofNullable(url.getUserInfo())
        .map(user -> basicAuthorization(user.contains(":") ? user : user + ":"));
  }

  /** Returns the Authorization header for {@code user:password} (RFC 7617). */
  static String basicAuthorization(String credentials) {
    return BASIC + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
  }

  private String scheme() {
    return String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
  }

  private String origin(String host) {
    return scheme() + "://" + host + (url.getPort() < 0 ? "" : ":" + url.getPort());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof IpfsUrl that && url.equals(that.url);
  }

  @Override
  public int hashCode() {
    return url.hashCode();
  }

  @Override
  public String toString() {
    return origin(url.getHost());
  }
}
