package org.alphadelta.core;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Escapes untrusted text for one line of a log or terminal. Control, formatting and other invisible
 * characters become a backslash, u and four hexadecimal digits, which is also a valid JSON escape.
 */
public final class Printable {
  /** A space after a space, and the other characters that a terminal leaves blank. */
  private static final Pattern PADDING =
      Pattern.compile(
          "(?<= ) |[\\p{Zs}\\u034f\\u115f\\u1160\\u2800\\u3164\\ufe00-\\ufe0f\\uffa0&&[^ ]]");

  private Printable() {}

  public static String escapeLine(String text) {
    if (isPlainAscii(text) || text.codePoints().allMatch(Printable::isVisible)) {
      return text;
    }
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(c -> appendEscaped(line, c));
    return line.toString();
  }

  /**
   * Returns a stranger's text in quotes that it cannot close. Only a single space stays blank, so
   * the text cannot make a terminal begin what looks like a line of adn's own.
   */
  public static String quote(String text) {
    String escaped = escapeLine(text.replace("\\", "\\\\").replace("\"", "\\\""));
    return '"'
        + PADDING
            .matcher(escaped)
            .replaceAll(
                blank -> String.format(Locale.ROOT, "\\\\u%04x", (int) blank.group().charAt(0)))
        + '"';
  }

  private static boolean isPlainAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  private static void appendEscaped(StringBuilder line, int character) {
    if (isVisible(character)) {
      line.appendCodePoint(character);
      return;
    }
    for (char unit : Character.toChars(character)) {
      line.append("\\u");
      for (int shift = 12; shift >= 0; shift -= 4) {
        line.append("0123456789abcdef".charAt(unit >> shift & 15));
      }
    }
  }

  private static boolean isVisible(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT, // bidirectional marks, joiners, byte order mark, tags
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }
}
