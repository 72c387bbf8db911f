package org.alphadelta.core;

/**
 * The reason why input from outside the node is refused: a stable code and a text for people.
 *
 * <p>Each package creates its rejections in one factory class, such as {@code
 * GovernanceRejections}. A rejection has its own type only where callers must tell it apart.
 */
public interface Rejection {
  /** Returns the stable code, in lower case with hyphens. Codes are part of the public API. */
  String code();

  /** Returns the offending value of a comparison, or else the whole message. */
  String found();

  /** Returns the required value of a comparison, or the empty string if nothing was compared. */
  String expected();

  /** Returns the text for people, without the code. */
  default String message() {
    return describe(found(), expected());
  }

  /** Returns {@code "code: message"}, for logs and terminals. */
  default String sentence() {
    return code() + ": " + message();
  }

  /** Returns a rejection that explains itself in {@code message}. */
  static Rejection of(String code, String message) {
    return new Plain(code, message, "");
  }

  /** Returns a rejection for a failed comparison of two values. */
  static Rejection of(String code, String found, String expected) {
    return new Plain(code, found, expected);
  }

  /** Returns "found X, expected Y", or {@code found} alone if {@code expected} is empty. */
  static String describe(String found, String expected) {
    return expected.isEmpty() ? found : "found " + found + ", expected " + expected;
  }

  /** A rejection that callers identify by its code alone. */
  record Plain(String code, String found, String expected) implements Rejection {}
}
