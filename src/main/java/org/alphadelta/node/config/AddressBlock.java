package org.alphadelta.node.config;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import org.alphadelta.core.Digits;

/**
 * A block of IP addresses in CIDR notation (RFC 4632), such as {@code 10.0.0.0/8}.
 *
 * @param prefixBits the number of leading bits that all addresses share with {@code base}
 */
public record AddressBlock(InetAddress base, int prefixBits) {
  public AddressBlock {
    if (prefixBits < 0 || prefixBits > bits(base)) {
      throw new IllegalArgumentException("an address has no prefix of " + prefixBits + " bits");
    }
  }

  /** Parses an IP address with an optional prefix length. Host names are not accepted. */
  public static Optional<AddressBlock> parse(String text) {
    String[] parts = text.split("/", 2);
    try {
      InetAddress base = InetAddresses.forString(parts[0]);
      int prefixBits = parts.length == 1 ? bits(base) : Math.toIntExact(Digits.toLong(parts[1]));
      return Optional.of(new AddressBlock(base, prefixBits));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  public boolean contains(InetAddress address) {
    return bits(address) == bits(base) && prefix(address).equals(prefix(base));
  }

  private BigInteger prefix(InetAddress address) {
    return InetAddresses.toBigInteger(address).shiftRight(bits(address) - prefixBits);
  }

  private static int bits(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }
}
