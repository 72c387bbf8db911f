package org.alphadelta.node.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Generates the commented configuration file, with each key's description, default and environment
 * variable.
 */
public final class ReferenceConf {
  private static final int WIDTH = 100;
  private static final String HEAD =
      """
      # Configuration of an adn node, in HOCON. Each home directory has its own copy in config/adn.conf.
      #
      # To set a key, remove the '#' before it. A command-line option overrides an environment variable, which
      # overrides this file. Unknown keys are errors. All errors are reported at once, with exit code 2.
      # include file("NAME") includes a file next to this one. Other includes and substitutions are not allowed.
      """;

  private ReferenceConf() {}

  /**
   * Returns the text of a configuration file that lists and describes all {@code settings}. The
   * keys in {@code chosen} are set to the given values, which are in HOCON syntax. All other keys
   * are commented out.
   */
  public static String render(List<Setting<?>> settings, Map<String, String> chosen) {
    StringBuilder text = new StringBuilder(HEAD);
    for (Setting<?> setting : settings) {
      text.append('\n');
      wrap(setting.meaning()).forEach(line -> text.append("# ").append(line).append('\n'));
      text.append("# Default: ")
          .append(setting.standard().orElse("none, must be set"))
          .append(". Expected: ")
          .append(setting.format().expected())
          .append(". Variable: ")
          .append(setting.environmentVariable())
          .append(".\n");
      Optional<String> value = Optional.ofNullable(chosen.get(setting.key()));
      text.append(value.isPresent() ? "" : "#")
          .append(setting.key())
          .append(" =")
          .append(value.or(setting::standard).map(v -> " " + v).orElse(""))
          .append('\n');
    }
    return text.toString();
  }

  private static List<String> wrap(String meaning) {
    StringBuilder text = new StringBuilder();
    int length = 0;
    for (String word : List.of(meaning.split(" ", -1))) {
      if (length + word.length() > WIDTH) {
        text.append('\n');
        length = 0;
      } else if (length > 0) {
        text.append(' ');
      }
      text.append(word);
      length += word.length() + 1;
    }
    return text.toString().lines().toList();
  }
}
