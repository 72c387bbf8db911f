package org.alphadelta.core;

import java.util.regex.Pattern;

/**
 * Parses integers written with ASCII digits and an optional minus sign. {@link Long#parseLong} is
 * too lenient for untrusted input, because it also accepts the digits of other scripts.
 */
public final class Digits {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,19}");

  private Digits() {}

  /**
   * Parses a 64-bit integer.
   *
   * @throws IllegalArgumentException if the text is not an integer or is out of range
   */
  public static long toLong(String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw new IllegalArgumentException("found '" + text + "', expected a whole number");
    }
    return Long.parseLong(text);
  }

  /** Parses a 32-bit integer, with the same rules as {@link #toLong}. */
  public static int toInt(String text) {
    long number = toLong(text);
    if (number != (int) number) {
      throw new IllegalArgumentException(
          "found '" + text + "', expected a number that fits in 32 bits");
    }
    return (int) number;
  }
}
