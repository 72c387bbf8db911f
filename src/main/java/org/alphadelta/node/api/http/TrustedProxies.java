package org.alphadelta.node.api.http;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.node.config.AddressBlock;
import org.alphadelta.node.config.RestKeys.ClientHeader;
import org.alphadelta.node.p2p.budget.AddressRange;

/**
 * Finds the client of a request that may have passed reverse proxies. Each proxy appends the
 * address of its own client to {@code X-Forwarded-For} or {@code Forwarded} (RFC 7239). The client
 * is therefore the right-most address that is not a trusted proxy. Everything further left may be
 * forged. Jetty's {@code ForwardedRequestCustomizer} takes the left-most address, from any sender.
 */
public record TrustedProxies(List<AddressBlock> blocks, ClientHeader header) {
  static final TrustedProxies NONE = new TrustedProxies(List.of(), ClientHeader.EITHER);

  private static final Set<String> OWN_HOST = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");
  private static final String FOR = "for=";

  public TrustedProxies {
    blocks = List.copyOf(blocks);
  }

  boolean contains(InetAddress address) {
    return blocks.stream().anyMatch(block -> block.contains(address));
  }

  /** Returns the client of a connection from {@code peer} before any header is known. */
  Client resolveClient(InetAddress peer) {
    return new Client(
        AddressRange.of(peer), OWN_HOST.contains(peer.getHostAddress()) && !contains(peer));
  }

  /** Returns the client of a request from {@code peer} that has these header values. */
  Client resolveClient(
      InetAddress peer, Optional<String> forwardedFor, Optional<String> forwarded) {
    if (forwardedFor.isEmpty() && forwarded.isEmpty()) {
      return resolveClient(peer);
    }
    if (!contains(peer)) {
      return Client.remote(peer);
    }
    Optional<InetAddress> first =
        forwardedFor.map(text -> firstUntrustedHop(peer, splitFromRight(text, ',')));
    Optional<InetAddress> second =
        forwarded.map(text -> firstUntrustedHop(peer, parseForwardedHops(text)));
    Optional<InetAddress> named =
        switch (header) {
          case X_FORWARDED_FOR -> first;
          case FORWARDED -> second;
          case NONE -> Optional.empty();
          // A proxy that sets one header passes the other on, so the client may have forged either.
          case EITHER -> first.or(() -> second).filter(one -> second.map(one::equals).orElse(true));
        };
    return Client.remote(named.orElse(peer));
  }

  /** Follows the hops, nearest first, as long as a trusted proxy names an address. */
  private InetAddress firstUntrustedHop(InetAddress peer, List<String> hops) {
    InetAddress sender = peer;
    for (String hop : hops) {
      Optional<InetAddress> previous = contains(sender) ? parseAddress(hop) : Optional.empty();
      if (previous.isEmpty()) {
        break;
      }
      sender = previous.get();
    }
    return sender;
  }

  private static List<String> parseForwardedHops(String text) {
    return splitFromRight(text, ',').stream().map(TrustedProxies::parseForParameter).toList();
  }

  /** Returns the value of an element's only {@code for} parameter, or else the empty string. */
  private static String parseForParameter(String element) {
    List<String> values =
        splitFromRight(element, ';').stream()
            .filter(pair -> pair.regionMatches(true, 0, FOR, 0, FOR.length()))
            .map(pair -> pair.substring(FOR.length()).replace("\"", ""))
            .toList();
    return values.size() == 1 ? values.getFirst() : "";
  }

  /**
   * Splits at separators outside quotes, and returns the last part first. Reading from the right
   * keeps a client's unclosed quote from swallowing the part that a proxy has appended.
   */
  private static List<String> splitFromRight(String text, char separator) {
    List<String> parts = new ArrayList<>();
    boolean isQuoted = false;
    int end = text.length();
    for (int i = end - 1; i >= 0; i--) {
      if (text.charAt(i) == '"' && !(isQuoted && text.startsWith("\\", i - 1))) {
        isQuoted = !isQuoted;
      } else if (text.charAt(i) == separator && !isQuoted) {
        parts.add(text.substring(i + 1, end));
        end = i;
      }
    }
    return Stream.concat(parts.stream(), Stream.of(text.substring(0, end)))
        .map(String::strip)
        .toList();
  }

  /** Parses an IP address with an optional port. It never asks DNS. */
  private static Optional<InetAddress> parseAddress(String hop) {
    try {
      return Optional.of(InetAddresses.forString(HostAndPort.fromString(hop).getHost()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
