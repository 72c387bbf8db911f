package org.alphadelta.storage.disk;

import java.util.Arrays;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.alphadelta.core.Bytes;

/** CRC-32C (Castagnoli). It detects disk errors but not deliberate changes. */
public final class Checksum {
  /** The polynomial 0x1EDC6F41, bits reversed. */
  private static final int POLYNOMIAL = 0x82F63B78;

  private Checksum() {}

  public static int of(Bytes... parts) {
    return of(Arrays.asList(parts).iterator());
  }

  /** Returns the checksum of the concatenation of {@code parts}, reading one part at a time. */
  static int of(Iterator<Bytes> parts) {
    CRC32C crc = new CRC32C();
    parts.forEachRemaining(part -> part.addTo(crc));
    return (int) crc.getValue();
  }

  /**
   * Finds the single bit of {@code content} whose flip would give the checksum {@code stored}.
   * Returns its index, counted from the lowest bit of the first byte, or empty if there is none.
   *
   * <p>This distinguishes bit rot from a torn write, which changes many bits. Because a CRC is
   * linear, the search needs only one shift per bit.
   */
  public static OptionalLong findFlippedBit(Bytes content, int stored) {
    int difference = of(content) ^ stored;
    if (difference == 0) {
      return OptionalLong.empty();
    }
    int effect = POLYNOMIAL;
    for (long bit = content.length() * 8L - 1; bit >= 0; bit--) {
      if (effect == difference) {
        return OptionalLong.of(bit);
      }
      effect = (effect & 1) == 0 ? effect >>> 1 : (effect >>> 1) ^ POLYNOMIAL;
    }
    return OptionalLong.empty();
  }
}
