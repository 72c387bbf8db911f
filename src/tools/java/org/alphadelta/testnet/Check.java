package org.alphadelta.testnet;

/**
 * The result of one check: its stable name, whether it passed, and the values that it is based on.
 */
public record Check(String name, boolean ok, String detail) {
  public Check {
    if (name.isBlank() || detail.isBlank()) {
      throw new IllegalArgumentException(
          "a check needs a name and a detail, but has '" + name + "', '" + detail + "'");
    }
  }

  /** Creates a check whose detail gives the observation and, on failure, also the expectation. */
  static Check of(String name, boolean ok, String found, String expected) {
    return new Check(name, ok, ok ? found : found + "; expected " + expected);
  }
}
