package org.alphadelta.node.config;

import com.google.common.base.Splitter;
import java.util.Locale;
import java.util.Optional;

/**
 * The definition of a configuration key.
 *
 * @param key the full path, such as {@code adn.rest.port}
 * @param standard the default in HOCON syntax, or empty if the operator must set the key
 * @param meaning the description for the reference file, including the unit
 */
public record Setting<T>(
    String key, Optional<String> standard, String meaning, ValueFormat<T> format) {

  public static <T> Setting<T> required(String key, ValueFormat<T> format, String meaning) {
    return new Setting<>(key, Optional.empty(), meaning, format);
  }

  /**
   * Returns the key's environment variable, such as {@code ADN_REST_PORT} for {@code
   * adn.rest.port}.
   */
  public String environmentVariable() {
    return environmentVariableOf(key);
  }

  static String environmentVariableOf(String key) {
    return key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns the key's second word, such as {@code rest} for {@code adn.rest.port}. */
  String section() {
    return Splitter.on('.').splitToList(key).get(1);
  }
}
