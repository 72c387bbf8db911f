package org.alphadelta.store.genesis;

import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.DiskFile;

/** Place and length of a message inside another one that is too large to be decoded whole. */
record NestedField(long position, long length) {
  private static final int LENGTH_DELIMITED = 2;
  private static final int LONGEST_VARINT = 5;

  /**
   * The field that begins at a byte.
   *
   * @throws IllegalArgumentException when another one begins there, or none
   */
  static NestedField at(DiskFile file, long start, int number) {
    Bytes head = file.read(start, 1 + LONGEST_VARINT);
    if (head.isEmpty() || head.at(0) != (number << 3 | LENGTH_DELIMITED)) {
      throw new IllegalArgumentException("found no field " + number + " at byte " + start);
    }
    long length = 0;
    for (int at = 1; at < head.length(); at++) {
      byte next = head.at(at);
      length |= (long) (next & 0x7F) << (7 * (at - 1));
      if (next >= 0) {
        return new NestedField(start + at + 1, length);
      }
    }
    throw new IllegalArgumentException("found no length at byte " + start);
  }

  long end() {
    return position + length;
  }
}
