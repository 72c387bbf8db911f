package org.alphadelta.node.config;

/**
 * One configuration error: the key or file, the value found, the value expected, and where the
 * value was set.
 */
public record ConfigProblem(String key, String found, String expected, String origin) {
  public ConfigProblem {
    // A URL with credentials may be under the wrong key, or be quoted by a syntax error.
    found = found.replaceAll("://[^\"']*[@?][^\"']*", "://...");
  }

  /**
   * Returns a line such as {@code adn.rest.port: found 'x', expected a port from 0 to 65535
   * (adn.conf:3)}.
   */
  public String sentence() {
    return key + ": found " + found + ", expected " + expected + " (" + origin + ")";
  }
}
