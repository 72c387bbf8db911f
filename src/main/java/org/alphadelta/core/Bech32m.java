package org.alphadelta.core;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Bech32m text encoding (BIP-350, with BIP-173's character set and rules). */
public final class Bech32m {
  private static final String CHARSET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
  private static final int CHECKSUM = 0x2bc830a3;
  private static final int CHECKSUM_LENGTH = 6;
  private static final int MAX_LENGTH = 90;
  private static final int[] GENERATOR = {
    0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3
  };

  private static final int GROUP_BITS = 5;
  private static final int GROUP = 31;
  private static final int[] REMAINDERS = buildRemainderTable();

  /** Maps each ASCII character to its 5-bit value, or to -1 if it is not in the character set. */
  private static final int[] GROUPS = IntStream.range(0, 128).map(CHARSET::indexOf).toArray();

  private Bech32m() {}

  /**
   * A decoded bech32m string: its human-readable prefix in lower case and its data as 5-bit groups.
   */
  public record Decoded(String prefix, Bytes groups) {
    /** Returns the data as bytes, or empty if the padding is longer than four bits or not zero. */
    public Optional<Bytes> toBytes() {
      return groupsToBytes(groups.toArray()).map(Bytes::of);
    }
  }

  public static String encode(String prefix, Bytes data) {
    int groups = (data.length() * Byte.SIZE + GROUP_BITS - 1) / GROUP_BITS;
    StringBuilder text = new StringBuilder(prefix.length() + 1 + groups + CHECKSUM_LENGTH);
    text.append(prefix).append('1');
    int check = prefixChecksum(prefix);
    int held = 0;
    int bits = 0;
    int next = 0;
    for (int i = 0; i < groups; i++) {
      if (bits < GROUP_BITS) {
        held = held << Byte.SIZE | (next < data.length() ? data.at(next) & 0xFF : 0);
        bits += Byte.SIZE;
        next++;
      }
      bits -= GROUP_BITS;
      int group = held >>> bits & GROUP;
      check = updateChecksum(check, group);
      text.append(CHARSET.charAt(group));
    }
    for (int i = 0; i < CHECKSUM_LENGTH; i++) {
      check = updateChecksum(check, 0);
    }
    check ^= CHECKSUM;
    for (int i = CHECKSUM_LENGTH - 1; i >= 0; i--) {
      text.append(CHARSET.charAt(check >>> GROUP_BITS * i & GROUP));
    }
    return text.toString();
  }

  /** Returns the whole bytes that the first data characters of a string encode. */
  public static Bytes decodeStart(String characters) {
    // Eight groups are five bytes, so the filled text needs no padding.
    String filled = characters + "q".repeat(Math.floorMod(-characters.length(), Byte.SIZE));
    byte[] groups = new byte[filled.length()];
    for (int i = 0; i < groups.length; i++) {
      groups[i] = (byte) CHARSET.indexOf(filled.charAt(i));
    }
    return Bytes.of(groupsToBytes(groups).orElseThrow())
        .slice(0, characters.length() * GROUP_BITS / Byte.SIZE);
  }

  public static Optional<Decoded> decode(String text) {
    boolean lower = false;
    boolean upper = false;
    boolean printable = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      lower |= c >= 'a' && c <= 'z';
      upper |= c >= 'A' && c <= 'Z';
      printable &= c >= 33 && c <= 126;
    }
    int separator = text.lastIndexOf('1');
    if (!printable
        || (lower && upper)
        || text.length() > MAX_LENGTH
        || separator < 1
        || separator + CHECKSUM_LENGTH >= text.length()) {
      return Optional.empty();
    }
    String folded = text.toLowerCase(Locale.ROOT);
    String prefix = folded.substring(0, separator);
    byte[] groups = new byte[folded.length() - separator - 1];
    for (int i = 0; i < groups.length; i++) {
      int group = GROUPS[folded.charAt(separator + 1 + i)];
      if (group < 0) {
        return Optional.empty();
      }
      groups[i] = (byte) group;
    }
    if (polymod(prefix, groups) != CHECKSUM) {
      return Optional.empty();
    }
    byte[] data = new byte[groups.length - CHECKSUM_LENGTH];
    System.arraycopy(groups, 0, data, 0, data.length);
    return Optional.of(new Decoded(prefix, Bytes.of(data)));
  }

  private static int polymod(String prefix, byte[] groups) {
    int check = prefixChecksum(prefix);
    for (byte group : groups) {
      check = updateChecksum(check, group);
    }
    return check;
  }

  private static int prefixChecksum(String prefix) {
    int check = 1;
    for (int i = 0; i < prefix.length(); i++) {
      check = updateChecksum(check, prefix.charAt(i) >>> GROUP_BITS);
    }
    check = updateChecksum(check, 0);
    for (int i = 0; i < prefix.length(); i++) {
      check = updateChecksum(check, prefix.charAt(i) & GROUP);
    }
    return check;
  }

  private static int updateChecksum(int check, int value) {
    return (check & 0x1ffffff) << GROUP_BITS ^ value ^ REMAINDERS[check >>> 25];
  }

  /** Precomputes the checksum's XOR mask for each 5-bit value that can be shifted out of it. */
  private static int[] buildRemainderTable() {
    int[] all = new int[GROUP + 1];
    for (int group = 0; group <= GROUP; group++) {
      for (int i = 0; i < GENERATOR.length; i++) {
        all[group] ^= (group >>> i & 1) == 1 ? GENERATOR[i] : 0;
      }
    }
    return all;
  }

  /** Packs 5-bit groups. Returns empty if the padding is longer than four bits or not zero. */
  static Optional<byte[]> groupsToBytes(byte[] groups) {
    byte[] all = new byte[groups.length * GROUP_BITS / Byte.SIZE];
    int held = 0;
    int bits = 0;
    int at = 0;
    for (byte group : groups) {
      held = held << GROUP_BITS | group;
      bits += GROUP_BITS;
      if (bits >= Byte.SIZE) {
        bits -= Byte.SIZE;
        all[at++] = (byte) (held >>> bits);
      }
    }
    boolean padded = bits < GROUP_BITS && (held & (1 << bits) - 1) == 0;
    return padded ? Optional.of(all) : Optional.empty();
  }
}
