package org.alphadelta.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.parser.ConfigDocument;
import com.typesafe.config.parser.ConfigDocumentFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.core.text.UserText;

/**
 * Parses a node's configuration file. It may use {@code include file(...)} with a path relative to
 * itself, and an included file may include nothing.
 */
final class ConfigFile {
  private static final Pattern INCLUDE =
      Pattern.compile("include\\s+(?:required\\(\\s*)?file\\(\\s*\"[^\"\\n]*\"[ )]*\\)");
  private static final Pattern STAND_IN = Pattern.compile("include \"adn-include-([0-9]+)\"");

  private ConfigFile() {}

  /**
   * Parses a file.
   *
   * @throws ConfigException if a file is unreadable, malformed or {@link Hocon.Refused}
   */
  static Config parse(Path file) {
    return parse(file, included -> {});
  }

  /** Returns the files that a file includes, up to the first error in it. */
  static List<Path> listIncludes(Path file) {
    List<Path> read = new ArrayList<>();
    try {
      var unused = parse(file, read::add);
    } catch (ConfigException reportedByParse) {
      // The files so far are known.
    }
    return List.copyOf(read);
  }

  /** Parses the values that a file's text sets by itself, without those that it includes. */
  static Config parseWithoutIncludes(String text) {
    return Hocon.parse(text, "adn.conf", included -> Optional.of(ConfigFactory.empty()));
  }

  /**
   * Changes a file's text, and keeps its comments and layout. Typesafe Config 1.4.10 drops the
   * closing bracket of {@code include file(...)}, so it sees a plain include instead.
   */
  static String edit(String text, UnaryOperator<ConfigDocument> change) {
    List<String> includes = new ArrayList<>();
    String plain =
        INCLUDE
            .matcher(text)
            .replaceAll(
                found -> {
                  includes.add(found.group());
                  return "include \"adn-include-" + (includes.size() - 1) + "\"";
                });
    return STAND_IN
        .matcher(change.apply(ConfigDocumentFactory.parseString(plain)).render())
        .replaceAll(found -> Matcher.quoteReplacement(includes.get(Digits.toInt(found.group(1)))));
  }

  private static Config parse(Path file, Consumer<Path> onInclude) {
    return Hocon.parse(
        read(file),
        file.toString(),
        name -> {
          Path included = file.resolveSibling(name);
          onInclude.accept(included.toAbsolutePath().normalize());
          return Optional.of(Hocon.parse(read(included), included.toString()));
        });
  }

  private static String read(Path file) {
    try {
      return UserText.read(file, Hocon.MAX_BYTES);
    } catch (IOException e) {
      throw new ConfigException.IO(
          ConfigOriginFactory.newSimple(file.toString()), String.valueOf(e.getMessage()), e);
    }
  }
}
