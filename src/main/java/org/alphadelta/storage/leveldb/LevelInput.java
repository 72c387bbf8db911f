package org.alphadelta.storage.leveldb;

import java.util.Arrays;

/**
 * Reads LevelDB's varints and length-prefixed strings. Truncated input throws {@link
 * IllegalArgumentException}.
 */
public final class LevelInput {
  private static final int MAX_VARINT_BYTES = 10;

  private final byte[] bytes;
  private int at;

  public LevelInput(byte[] bytes, int from) {
    this.bytes = bytes;
    this.at = from;
  }

  public boolean hasMore() {
    return at < bytes.length;
  }

  public int position() {
    return at;
  }

  public long readVarint() {
    long value = 0;
    for (int i = 0; i < MAX_VARINT_BYTES; i++) {
      if (at >= bytes.length) {
        break;
      }
      byte next = bytes[at++];
      value |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("a varint is truncated or too long at offset " + at);
  }

  byte[] readBytes(long length) {
    if (length < 0 || length > bytes.length - at) {
      throw new IllegalArgumentException(
          "a string of " + length + " bytes at offset " + at + " is truncated");
    }
    byte[] taken = Arrays.copyOfRange(bytes, at, at + (int) length);
    at += (int) length;
    return taken;
  }

  public byte[] readLengthPrefixed() {
    return readBytes(readVarint());
  }
}
