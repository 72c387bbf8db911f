package org.alphadelta.core.codec;

import org.alphadelta.core.Rejection;

/** The reason why bytes could not be decoded. */
public record DecodingRejection(Kind kind, String found, String expected) implements Rejection {
  /** The kinds of decoding failure that callers tell apart. */
  public enum Kind {
    /** The input exceeds the type's size limit, so nothing was parsed. */
    TOO_LARGE("too-large"),
    /** A list has more elements than its field allows. */
    TOO_MANY("too-many"),
    /** The input is not a canonical encoding of the type. */
    BAD_LAYOUT("bad-layout"),
    /** The encoding is correct, but the type's constructor rejected the values. */
    IMPOSSIBLE("impossible-value");

    private final String code;

    Kind(String code) {
      this.code = code;
    }
  }

  @Override
  public String code() {
    return kind.code;
  }

  public static DecodingRejection tooLarge(String type, long size, long cap) {
    return new DecodingRejection(
        Kind.TOO_LARGE, type + " of " + size + " bytes", "at most " + cap + " bytes");
  }

  public static DecodingRejection tooMany(String type, String field, int cap) {
    return new DecodingRejection(
        Kind.TOO_MANY,
        "more than " + cap + " elements of " + field + " of " + type,
        "at most " + cap);
  }

  /**
   * Rejects a non-canonical encoding. {@code offset} is the position of the first wrong byte in the
   * whole input, counted from 0.
   */
  public static DecodingRejection badLayout(
      String type, int offset, String found, String expected) {
    return new DecodingRejection(
        Kind.BAD_LAYOUT, found + " at byte " + offset + " of " + type, expected);
  }

  public static DecodingRejection impossible(String type, String reason) {
    return new DecodingRejection(Kind.IMPOSSIBLE, "invalid " + type + ": " + reason, "");
  }
}
