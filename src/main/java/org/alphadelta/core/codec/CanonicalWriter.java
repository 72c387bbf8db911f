package org.alphadelta.core.codec;

import java.util.Arrays;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;

/**
 * Writes the protobuf wire format in its canonical form. Fields are in ascending order. Zero
 * scalars and empty byte strings are omitted, as in proto3, but elements of repeated fields are
 * always written. Numbers must not be negative.
 *
 * <p>Most values are written through their {@link Codec}. Use this class directly only for bytes
 * that are hashed or signed and never decoded.
 */
public final class CanonicalWriter {
  private static final int MAX_VARINT = 10;
  private static final int ONE_BYTE_LENGTH = 0x7F;
  private static final int SPARE_BYTES = 128;

  private byte[] buffer = new byte[256];
  private int size;
  private int lastField;

  /** Writes an unsigned number, or nothing if it is zero. */
  public CanonicalWriter uint(int field, long value) {
    if (value < 0) {
      throw new UnsafeState("field " + field + " must not be negative, found " + value);
    }
    enforceAscendingFieldOrder(field);
    if (value != 0) {
      writeTag(field, CanonicalReader.VARINT);
      writeVarint(value);
    }
    return this;
  }

  /** Writes a byte string, or nothing if it is empty. */
  public CanonicalWriter bytes(int field, Bytes value) {
    enforceAscendingFieldOrder(field);
    if (!value.isEmpty()) {
      writeDelimited(field, value);
    }
    return this;
  }

  public CanonicalWriter text(int field, String value) {
    return bytes(field, Bytes.utf8(value));
  }

  /** Writes a nested message or one element of a repeated message field, even if it is empty. */
  public CanonicalWriter message(int field, Canonical value) {
    return element(field, value.canonical());
  }

  /** Writes one element of a repeated bytes field, even if it is empty. */
  public CanonicalWriter element(int field, Bytes value) {
    enforceAscendingFieldOrder(field);
    writeDelimited(field, value);
    return this;
  }

  /** Writes a nested message directly into this buffer. */
  <V> void writeNested(int field, V value, Codec<V> codec) {
    enforceAscendingFieldOrder(field);
    writeTag(field, CanonicalReader.LENGTH_DELIMITED);
    // Most values are shorter than 128 bytes, so reserve one byte for the length. Shift the value
    // afterwards if its length needs more bytes.
    ensureCapacity(1);
    int start = ++size;
    lastField = 0;
    codec.write(this, value);
    lastField = field;
    int length = size - start;
    codec.requireFits(length);
    if (length <= ONE_BYTE_LENGTH) {
      buffer[start - 1] = (byte) length;
      return;
    }
    int more = varintSizeBytes(length) - 1;
    ensureCapacity(more);
    System.arraycopy(buffer, start, buffer, start + more, length);
    size = start - 1;
    writeVarint(length);
    size += length;
  }

  void append(Bytes encoded) {
    ensureCapacity(encoded.length());
    encoded.copyTo(buffer, size);
    size += encoded.length();
  }

  public Bytes toBytes() {
    return Bytes.copyOfPrefix(buffer, size);
  }

  private void enforceAscendingFieldOrder(int field) {
    if (field < lastField) {
      throw new UnsafeState("field " + field + " must be written before field " + lastField);
    }
    lastField = field;
  }

  private void writeDelimited(int field, Bytes value) {
    writeTag(field, CanonicalReader.LENGTH_DELIMITED);
    writeVarint(value.length());
    append(value);
  }

  private void writeTag(int field, int wireType) {
    writeVarint(((long) field << 3) | wireType);
  }

  private void writeVarint(long value) {
    ensureCapacity(MAX_VARINT);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      buffer[size++] = (byte) ((rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    buffer[size++] = (byte) rest;
  }

  /** Returns the size of a field with a number below 16 and a positive {@code length}. */
  public static int delimitedFieldSizeBytes(int length) {
    return 1 + varintSizeBytes(length) + length;
  }

  private static int varintSizeBytes(int value) {
    return (Integer.SIZE - Integer.numberOfLeadingZeros(value) + 6) / 7;
  }

  private void ensureCapacity(int more) {
    if (more > buffer.length - size) {
      // Without spare room, the few bytes after a block would double the buffer again.
      int needed = Math.addExact(Math.addExact(size, more), SPARE_BYTES);
      buffer = Arrays.copyOf(buffer, Math.max(needed, 2 * buffer.length));
    }
  }
}
