package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

/** Limits the text in peer messages to short, printable ASCII, so that it is safe to log. */
public final class Text {
  public static final int MAX_SENTENCE = 256;
  public static final int MAX_LABEL = 64;

  private Text() {}

  /**
   * Truncates text to {@link #MAX_SENTENCE} characters, and replaces everything but printable ASCII
   * with question marks.
   */
  public static String sanitize(String text) {
    StringBuilder clean = new StringBuilder();
    text.chars().limit(MAX_SENTENCE).forEach(c -> clean.append(isPrintable(c) ? (char) c : '?'));
    return clean.toString();
  }

  /**
   * Checks text for a peer message.
   *
   * @throws IllegalArgumentException if it is too long or not printable ASCII
   */
  static void requirePrintable(String what, String text, int most) {
    checkArgument(
        text.length() <= most && text.chars().allMatch(Text::isPrintable),
        "found a %s of %s characters, expected at most %s printable ASCII characters",
        what,
        text.length(),
        most);
  }

  private static boolean isPrintable(int c) {
    return c >= 32 && c <= 126;
  }
}
