package org.alphadelta.core;

/**
 * Escapes untrusted text for one line of a log or terminal. Control, formatting and other invisible
 * characters become a backslash, u and four hexadecimal digits, which is also a valid JSON escape.
 */
public final class Printable {
  private Printable() {}

  public static String escapeLine(String text) {
    if (isPlainAscii(text) || text.codePoints().allMatch(Printable::isVisible)) {
      return text;
    }
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(c -> appendEscaped(line, c));
    return line.toString();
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
