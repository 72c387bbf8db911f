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

  /**
   * Creates the result of a check. Its detail text is {@code found}, followed by {@code expected}
   * if the check failed.
   */
  static Check of(String name, boolean ok, String found, String expected) {
    return new Check(name, ok, ok ? found : found + "; expected " + expected);
  }
}
