package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * A host and a TCP port to listen on or to dial. Configuration, peer messages and output all use
 * this type.
 *
 * @param host a lower-case host name or a normalized IP address (RFC 5952), without brackets; names
 *     are not resolved
 */
public record ListenAddress(@Field(1) String host, @Field(2) int port) implements Canonical {

  /** Describes the accepted format, to follow "expected" in an error message. */
  public static final String EXPECTED = "host:port, with an IPv6 address in brackets";

  /** The maximum length of a host name (RFC 1035, 2.3.4). */
  private static final int MAX_HOST = 253;

  /**
   * The syntax of a host name (RFC 1123, 2.1). Other characters, such as underscores, are not valid
   * in a URL's host.
   */
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9](?:[a-z0-9-]*[a-z0-9])?(?:\\.[a-z0-9](?:[a-z0-9-]*[a-z0-9])?)*");

  /**
   * Matches names that resolvers would read as IPv4 addresses, such as 127.1, 0x7f000001 and
   * 2130706433. They are rejected.
   */
  private static final Pattern NUMBER_AT_END = Pattern.compile("(?:.*\\.)?(?:[0-9]+|0x[0-9a-f]*)");

  /**
   * The characters that an IP literal may contain. Text is checked against this pattern before
   * Guava parses it. Guava would otherwise accept non-ASCII digits, and would look up a network
   * interface for an IPv6 zone id.
   */
  private static final Pattern IP_CHARACTERS = Pattern.compile("[0-9a-fA-F:.]+");

  private static final Pattern TEXT = Pattern.compile("(\\[[^\\[\\]]*]|[^:\\[\\]]*):([0-9]{1,5})");

  public ListenAddress {
    checkArgument(
        normalizeHost(host).filter(host::equals).isPresent(),
        "a host must be a lower-case name or an IP address in its shortest form; this host of %s"
            + " characters is neither",
        host.length());
    checkArgument(port >= 1 && port <= 65535, "a port must be from 1 to 65535, found %s", port);
  }

  /** Parses {@code host:port}, or returns empty if the text is malformed. */
  public static Optional<ListenAddress> parse(String text) {
    Matcher match = TEXT.matcher(text.strip());
    if (!match.matches()) {
      return Optional.empty();
    }
    int port = Digits.toInt(match.group(2));
    return port < 1 || port > 65535
        ? Optional.empty()
        : normalizeHost(match.group(1)).map(host -> new ListenAddress(host, port));
  }

  /** Returns the address of a bound or connected socket. */
  public static ListenAddress of(InetSocketAddress socket) {
    String literal = socket.getAddress().getHostAddress();
    int zone = literal.indexOf('%');
    String host = zone < 0 ? literal : literal.substring(0, zone);
    return new ListenAddress(normalizeHost(host).orElseThrow(), socket.getPort());
  }

  /**
   * Normalizes a host name in any letter case, or an IP address in any notation. IPv6 may be in
   * brackets. Returns empty if the text is neither.
   */
  public static Optional<String> normalizeHost(String text) {
    if (text.length() > MAX_HOST) {
      return Optional.empty();
    }
    if (text.indexOf(':') >= 0) {
      boolean brackets = text.startsWith("[") && text.endsWith("]");
      return normalizeIp(brackets ? text.substring(1, text.length() - 1) : text);
    }
    String name = text.toLowerCase(Locale.ROOT);
    return normalizeIp(name)
        .or(
            () ->
                Optional.of(name)
                    .filter(n -> NAME.matcher(n).matches())
                    .filter(n -> !NUMBER_AT_END.matcher(n).matches()));
  }

  /** Normalizes an IP literal. An IPv4-mapped IPv6 address becomes plain IPv4, as in a socket. */
  private static Optional<String> normalizeIp(String text) {
    return IP_CHARACTERS.matcher(text).matches() && InetAddresses.isInetAddress(text)
        ? Optional.of(InetAddresses.toAddrString(InetAddresses.forString(text)))
        : Optional.empty();
  }

  /**
   * Formats {@code host:port}, with IPv6 in brackets (RFC 3986). Unlike the constructor, it allows
   * port 0, which means any free port.
   */
  public static String format(String host, int port) {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }

  @Override
  public String toString() {
    return format(host, port);
  }
}
