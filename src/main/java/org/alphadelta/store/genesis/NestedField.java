package org.alphadelta.store.genesis;

import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.DiskFile;

/**
 * The position and length of a nested protobuf message inside a message that is too large to decode
 * at once.
 */
record NestedField(long position, long length) {
  private static final int LENGTH_DELIMITED = 2;
  private static final int LONGEST_VARINT = 5;

  /**
   * Locates the length-delimited field that starts at byte {@code start}.
   *
   * @throws IllegalArgumentException if no field with this number starts there
   */
  static NestedField at(DiskFile file, long start, int number) {
    Bytes head = file.read(start, 1 + LONGEST_VARINT);
    if (head.isEmpty() || head.at(0) != (number << 3 | LENGTH_DELIMITED)) {
      throw new IllegalArgumentException(
          "protobuf field " + number + " is missing at byte " + start);
    }
    long length = 0;
    for (int at = 1; at < head.length(); at++) {
      byte next = head.at(at);
      length |= (long) (next & 0x7F) << (7 * (at - 1));
      if (next >= 0) {
        return new NestedField(start + at + 1, length);
      }
    }
    throw new IllegalArgumentException(
        "the length of a protobuf field is invalid at byte " + start);
  }

  long end() {
    return position + length;
  }
}
