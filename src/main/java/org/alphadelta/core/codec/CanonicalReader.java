package org.alphadelta.core.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.alphadelta.core.Bytes;

/**
 * Reads the protobuf wire format and accepts only the canonical encoding that {@link
 * CanonicalWriter} writes: ascending field numbers, shortest varints and no explicit zeros.
 *
 * <p>The first non-canonical byte throws {@link Refused}, which {@link Codec#decode} turns into a
 * rejection. A length prefix is checked against the input before any memory is allocated.
 */
public final class CanonicalReader {
  static final int VARINT = 0;
  static final int LENGTH_DELIMITED = 2;
  private static final int MAX_VARINT_BYTES = 10;
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  /**
   * Aborts decoding at the first invalid byte. {@link Codec#decode} catches this exception and
   * returns its rejection.
   */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient DecodingRejection rejection;

    Refused(DecodingRejection rejection) {
      super(rejection.sentence(), null, false, false);
      this.rejection = rejection;
    }

    DecodingRejection rejection() {
      return rejection;
    }
  }

  private final Bytes bytes;
  private int at;

  CanonicalReader(Bytes bytes) {
    this.bytes = bytes;
  }

  /**
   * Returns the bytes that a well-formed message's first field takes, if it is length-delimited.
   */
  public static int firstFieldLength(Bytes message) {
    CanonicalReader reader = new CanonicalReader(message);
    reader.readVarint("message", message.length());
    return reader.readLengthAsEndOffset("message", message.length());
  }

  /** Returns the number of bytes read so far. */
  int position() {
    return at;
  }

  int length() {
    return bytes.length();
  }

  /**
   * Reads a varint of at most 64 bits in its shortest form. A value of 2^63 or more is returned as
   * a negative {@code long}.
   */
  long readVarint(String type, int end) {
    int start = at;
    long value = 0;
    for (int i = 0; i < MAX_VARINT_BYTES; i++) {
      if (at >= end) {
        throw layoutError(type, start, "a truncated varint", "a complete varint");
      }
      byte next = bytes.at(at++);
      if (i == MAX_VARINT_BYTES - 1 && (next & 0xFE) != 0) {
        break;
      }
      value |= (long) (next & 0x7F) << (7 * i);
      if (next >= 0) {
        if (next == 0 && i > 0) {
          throw layoutError(
              type, start, "a varint padded with a zero byte", "the shortest encoding");
        }
        return value;
      }
    }
    throw layoutError(type, start, "a varint of more than 64 bits", "at most 64 bits");
  }

  /**
   * Reads a number from 1 to {@code greatest}. Zero is rejected because the canonical encoding
   * omits a field whose value is zero.
   */
  long readPositiveNumber(String type, int field, int end, long greatest) {
    int start = at;
    long value = readVarint(type, end);
    if (value < 1 || value > greatest) {
      throw layoutError(
          type,
          start,
          Long.toUnsignedString(value) + " in field " + field,
          "1 to " + greatest + " (zero must be omitted)");
    }
    return value;
  }

  /** Reads a length prefix and returns the offset at which its value ends. */
  int readLengthAsEndOffset(String type, int end) {
    int start = at;
    long length = readVarint(type, end);
    if (length < 0 || length > end - at) {
      throw layoutError(
          type, start, "a length of " + Long.toUnsignedString(length), "at most " + (end - at));
    }
    return at + (int) length;
  }

  Bytes readBytes(int end) {
    Bytes value = bytes.slice(at, end);
    at = end;
    return value;
  }

  /** Returns a copy of the bytes that were read from offset {@code start} on. */
  Bytes bytesSince(int start) {
    return bytes.slice(start, at);
  }

  String readText(String type, int end) {
    int start = at;
    at = end;
    String lenient = bytes.utf8(start, end);
    if (lenient.indexOf(REPLACEMENT_CHARACTER) < 0) {
      return lenient; // Valid UTF-8: skip the slow strict decoder.
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .onMalformedInput(CodingErrorAction.REPORT)
          .onUnmappableCharacter(CodingErrorAction.REPORT)
          .decode(ByteBuffer.wrap(bytes.slice(start, end).toArray()))
          .toString();
    } catch (CharacterCodingException e) {
      throw layoutError(type, start, "malformed text", "UTF-8");
    }
  }

  Refused layoutError(String type, int offset, String found, String expected) {
    return new Refused(DecodingRejection.badLayout(type, offset, found, expected));
  }

  int peekField(String type, int end) {
    int start = at;
    long number = readVarint(type, end) >>> 3;
    at = start;
    return (int) Math.min(number, Integer.MAX_VALUE);
  }
}
