package org.alphadelta.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses configuration files in a restricted form of HOCON, so that every value can be read
 * directly from a local file. The main file may use {@code include file(...)} with a path relative
 * to itself. Nested includes, URL and classpath includes, and substitutions are rejected.
 */
final class ConfigFile {
  private ConfigFile() {}

  /** Thrown for valid HOCON that uses a feature which is not allowed here. */
  static final class Refused extends ConfigException {
    private static final long serialVersionUID = 1;

    private final String found;
    private final String expected;

    private Refused(String found, String expected) {
      super("found " + found + ", expected " + expected);
      this.found = found;
      this.expected = expected;
    }

    ConfigProblem problem(String where) {
      return new ConfigProblem("syntax", found, expected, where);
    }
  }

  /**
   * Parses a file.
   *
   * @throws ConfigException if the file is malformed or uses a feature that is not allowed
   */
  static Config parse(Path file) {
    return requireNoSubstitutions(
        ConfigFactory.parseFile(file.toFile(), options(new LocalFiles(file))));
  }

  /** Returns the files that a file includes, up to the first error in it. */
  static List<Path> listIncludes(Path file) {
    LocalFiles includer = new LocalFiles(file);
    try {
      ConfigFactory.parseFile(file.toFile(), options(includer));
      return List.copyOf(includer.read);
    } catch (ConfigException reportedByParse) {
      return List.copyOf(includer.read);
    }
  }

  /** Parses text that has no file, and therefore may not include anything. */
  static Config parse(String text, String origin) {
    return requireNoSubstitutions(
        ConfigFactory.parseString(text, options(new Refusing()).setOriginDescription(origin)));
  }

  /** Parses the values that a file's text sets by itself, without those that it includes. */
  static Config parseWithoutIncludes(String text) {
    ConfigIncluder skipping =
        new Refusing() {
          @Override
          public ConfigObject includeFile(ConfigIncludeContext context, File what) {
            return ConfigFactory.empty().root();
          }
        };
    return requireNoSubstitutions(ConfigFactory.parseString(text, options(skipping)));
  }

  private static ConfigParseOptions options(ConfigIncluder includer) {
    return ConfigParseOptions.defaults().setAllowMissing(false).setIncluder(includer);
  }

  private static Config requireNoSubstitutions(Config config) {
    if (!config.isResolved()) {
      throw new Refused("a substitution ${...}", "plain values");
    }
    return config;
  }

  /**
   * Rejects every HOCON {@code include}. It is used for configuration text that does not come from
   * a file, and for files that were themselves included.
   */
  private static class Refusing
      implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return this; // ignore the library's includer, which would also load URLs and resources
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
      throw includeError("include \"" + what + "\"");
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
      throw includeError("include file(\"" + what + "\") in an included file");
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
      throw includeError("include url(\"" + what + "\")");
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String what) {
      throw includeError("include classpath(\"" + what + "\")");
    }

    private static ConfigException includeError(String found) {
      return new Refused(found, "only include file(\"NAME\"), and only in config/adn.conf");
    }
  }

  private static final class LocalFiles extends Refusing {
    private final Path from;
    private final List<Path> read = new ArrayList<>();

    private LocalFiles(Path from) {
      this.from = from;
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
      Path file = from.resolveSibling(what.toPath());
      read.add(file.toAbsolutePath().normalize());
      return ConfigFactory.parseFile(file.toFile(), options(new Refusing())).root();
    }
  }
}
