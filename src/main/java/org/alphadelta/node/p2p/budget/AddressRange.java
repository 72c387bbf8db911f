package org.alphadelta.node.p2p.budget;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.runtime.CostAccount;

/**
 * The IP addresses that a single untrusted peer is assumed to control: one IPv4 address or an IPv6
 * /64 (RFC 6177). Limits for untrusted peers apply per range.
 */
public record AddressRange(Bytes prefix) {
  private static final int IPV6_PREFIX_BYTES = 8;
  private static final int IPV4_NETWORK_BYTES = 3;
  private static final int IPV6_NETWORK_BYTES = 6;
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

  /** Matches only IP literals, so that parsing never triggers a DNS lookup. */
  private static final Pattern LITERAL =
      Pattern.compile(OCTET + "(\\." + OCTET + "){3}|[0-9a-fA-F:][0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

  public static AddressRange of(InetAddress address) {
    byte[] bytes = address.getAddress();
    return new AddressRange(
        Bytes.of(Arrays.copyOf(bytes, Math.min(bytes.length, IPV6_PREFIX_BYTES))));
  }

  /**
   * Returns the subnet that contains this range: an IPv4 /24 or an IPv6 /48 (RFC 6177). One
   * customer of an internet provider is assumed to control a whole subnet of this size.
   */
  public Bytes subnet() {
    int length = prefix.length() < IPV6_PREFIX_BYTES ? IPV4_NETWORK_BYTES : IPV6_NETWORK_BYTES;
    return Bytes.of(Arrays.copyOf(prefix.toArray(), length));
  }

  /** Returns the account of this range. The accounts of one subnet split that subnet's budget. */
  public CostAccount costAccount() {
    return new CostAccount(subnet(), this);
  }

  /** Returns the range of an IP literal, or empty for a DNS name. */
  public static Optional<AddressRange> ofLiteral(String host) {
    if (!LITERAL.matcher(host).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(of(InetAddress.getByName(host)));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
