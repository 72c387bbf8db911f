package org.alphadelta.core;

import java.util.Optional;

/**
 * The reason why input from outside the node is refused: a stable code and a text for people.
 *
 * <p>Each package creates its rejections in one factory class, such as {@code
 * GovernanceRejections}. Most rejections differ only in code and text. A rejection has its own Java
 * type only if callers need to handle it specially.
 */
public interface Rejection {
  /** Returns the stable code, in lower case with hyphens. Codes are part of the public API. */
  String code();

  /**
   * Returns the wrong value, if this rejection has the form "found X, expected Y". For any other
   * rejection, returns the whole message.
   */
  String found();

  /**
   * Returns the required value, if this rejection has the form "found X, expected Y". For any other
   * rejection, returns the empty string.
   */
  default String expected() {
    return "";
  }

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

  /** Returns a compared value as text. An empty {@code Optional} is "none". */
  static String formatValue(Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(Object::toString).orElse("none")
        : value.toString();
  }

  /** Returns "found X, expected Y", or {@code found} alone if {@code expected} is empty. */
  static String describe(String found, String expected) {
    return expected.isEmpty() ? found : "found " + found + ", expected " + expected;
  }

  /** The general-purpose rejection. The node only reports it, and clients read its code. */
  record Plain(String code, String found, String expected) implements Rejection {}
}
