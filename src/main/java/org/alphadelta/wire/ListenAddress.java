package org.alphadelta.wire;

import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * An address to listen at or to dial: a host and a TCP port. This is the one type, parser and
 * printer for configuration, peers, HTTP ports and output.
 *
 * @param host the one text of a name (lower case) or of an IP address (RFC 5952), without brackets;
 *     a name is not resolved
 */
public record ListenAddress(String host, int port) implements Canonical {
  public static final Codec<ListenAddress> CODEC =
      Codec.of(
          "listen address",
          Codec.SMALL_BYTES,
          Field.of(1, "host", FieldType.TEXT, ListenAddress::host),
          Field.of(2, "port", FieldType.UINT32, ListenAddress::port),
          ListenAddress::new);

  /** Completes "expected ..." in an error. */
  public static final String EXPECTED = "host:port, with an IPv6 address in brackets";

  /** RFC 1035, 2.3.4, in text form. */
  private static final int MAX_HOST = 253;

  /** RFC 1123, 2.1. A URL has no place for other characters, an underscore for example. */
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9](?:[a-z0-9-]*[a-z0-9])?(?:\\.[a-z0-9](?:[a-z0-9-]*[a-z0-9])?)*");

  /** Resolvers take such names for IPv4 addresses: 127.1, 0x7f000001, 2130706433. */
  private static final Pattern NUMBER_AT_END = Pattern.compile("(?:.*\\.)?(?:[0-9]+|0x[0-9a-f]*)");

  /** Guava would also accept non-ASCII digits, and would look up the interface of a zone. */
  private static final Pattern IP_CHARACTERS = Pattern.compile("[0-9a-fA-F:.]+");

  private static final Pattern TEXT = Pattern.compile("(\\[[^\\[\\]]*]|[^:\\[\\]]*):([0-9]{1,5})");

  public ListenAddress {
    if (!hostOf(host).filter(host::equals).isPresent()) {
      throw new IllegalArgumentException(
          "a host is a name in lower case or an IP address in its shortest form, found "
              + host.length()
              + " other characters");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("a port is 1 to 65535, found " + port);
    }
  }

  /** Parses {@code host:port}; empty when the text is malformed. */
  public static Optional<ListenAddress> parse(String text) {
    Matcher match = TEXT.matcher(text.strip());
    if (!match.matches()) {
      return Optional.empty();
    }
    int port = Digits.toInt(match.group(2));
    return port < 1 || port > 65535
        ? Optional.empty()
        : hostOf(match.group(1)).map(host -> new ListenAddress(host, port));
  }

  /** The address of a bound or connected socket. */
  public static ListenAddress of(InetSocketAddress socket) {
    String literal = socket.getAddress().getHostAddress();
    int zone = literal.indexOf('%');
    String host = zone < 0 ? literal : literal.substring(0, zone);
    return new ListenAddress(hostOf(host).orElseThrow(), socket.getPort());
  }

  /**
   * The host that people wrote, in its one text: a name in any case, or an IP address in any form,
   * IPv6 with or without brackets. Empty when it is none of these.
   */
  public static Optional<String> hostOf(String text) {
    if (text.length() > MAX_HOST) {
      return Optional.empty();
    }
    if (text.indexOf(':') >= 0) {
      boolean brackets = text.startsWith("[") && text.endsWith("]");
      return ipAddress(brackets ? text.substring(1, text.length() - 1) : text);
    }
    String name = text.toLowerCase(Locale.ROOT);
    return ipAddress(name)
        .or(
            () ->
                Optional.of(name)
                    .filter(n -> NAME.matcher(n).matches())
                    .filter(n -> !NUMBER_AT_END.matcher(n).matches()));
  }

  /** Normalizes an IP literal. An IPv4-mapped IPv6 address becomes plain IPv4, as in a socket. */
  private static Optional<String> ipAddress(String text) {
    return IP_CHARACTERS.matcher(text).matches() && InetAddresses.isInetAddress(text)
        ? Optional.of(InetAddresses.toAddrString(InetAddresses.forString(text)))
        : Optional.empty();
  }

  /** The text of an address whose port may be 0: any free one. IPv6 in brackets (RFC 3986). */
  public static String text(String host, int port) {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  @Override
  public String toString() {
    return text(host, port);
  }
}
