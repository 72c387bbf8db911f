package org.alphadelta.core;

import java.util.Optional;

/**
 * Encodes and decodes multibase base32: the letter {@code b}, then RFC 4648 in lower case without
 * padding. Every byte string has exactly one encoding.
 */
final class Base32 {
  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
  private static final char BASE = 'b';
  private static final int GROUP = 5;

  private Base32() {}

  static String encode(Bytes... parts) {
    StringBuilder text = new StringBuilder().append(BASE);
    int held = 0;
    int bits = 0;
    for (Bytes part : parts) {
      for (byte value : part.toArray()) {
        held = ((held << 8) | (value & 0xff)) & 0xffff;
        bits += 8;
        while (bits >= GROUP) {
          bits -= GROUP;
          text.append(ALPHABET.charAt((held >>> bits) & 31));
        }
      }
    }
    return bits == 0
        ? text.toString()
        : text.append(ALPHABET.charAt((held << (GROUP - bits)) & 31)).toString();
  }

  /** Decodes a string. Returns empty unless it is exactly what {@link #encode} would write. */
  static Optional<Bytes> decode(String text) {
    if (text.isEmpty() || text.charAt(0) != BASE) {
      return Optional.empty();
    }
    byte[] groups = new byte[text.length() - 1];
    for (int i = 0; i < groups.length; i++) {
      groups[i] = (byte) ALPHABET.indexOf(text.charAt(i + 1));
      if (groups[i] < 0) {
        return Optional.empty();
      }
    }
    return Bech32m.groupsToBytes(groups).map(Bytes::of);
  }
}
