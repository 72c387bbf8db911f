package org.alphadelta.core.text;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.alphadelta.core.Rejection;

/**
 * Parses a user's HOCON, so that every value can be read in the file itself. It refuses
 * substitutions, and includes of anything but a local file that the caller allows.
 */
public final class Hocon {
  /** The limit of a file of settings. */
  public static final int MAX_BYTES = 1 << 20;

  private static final int MAX_DEPTH = 32;

  /** The library copies the rest of a key at each dot, which fills the heap before the stack. */
  private static final Pattern ENDLESS_KEY =
      Pattern.compile("(?<![^\\s,\"])(?:[^\\s.,\"]*+\\.){128}");

  /** The library would take all that follows the first comment for a part of it. */
  private static final Pattern LONE_CARRIAGE_RETURN = Pattern.compile("\r(?!\n)");

  private Hocon() {}

  /** What a valid file may not have. */
  public enum Feature {
    INCLUDE,
    SUBSTITUTION,
    DEEP_NESTING
  }

  /** Thrown for valid HOCON that uses a feature which is not allowed. */
  public static final class Refused extends ConfigException {
    private static final long serialVersionUID = 1;

    private final Feature feature;
    private final String found;
    private final String expected;

    private Refused(Feature feature, String found, String expected) {
      super(Rejection.describe(found, expected));
      this.feature = feature;
      this.found = found;
      this.expected = expected;
    }

    public Feature feature() {
      return feature;
    }

    public String found() {
      return found;
    }

    public String expected() {
      return expected;
    }
  }

  /**
   * Parses a text that may include nothing. {@code origin} names it in messages.
   *
   * @throws ConfigException if it is malformed or {@link Refused}
   */
  public static Config parse(String text, String origin) {
    return parse(text, origin, file -> Optional.empty());
  }

  /** {@code included} answers an {@code include file(...)}, or refuses it with an empty result. */
  public static Config parse(
      String text, String origin, Function<Path, Optional<Config>> included) {
    ConfigParseOptions options =
        ConfigParseOptions.defaults()
            .setOriginDescription(origin)
            .setIncluder(new Includer(included));
    if (ENDLESS_KEY.matcher(text).find()) {
      throw nestingError();
    }
    Config config;
    try {
      config =
          ConfigFactory.parseString(LONE_CARRIAGE_RETURN.matcher(text).replaceAll("\n"), options);
    } catch (StackOverflowError deep) {
      throw nestingError(); // The library has no limit of its own.
    }
    if (!config.isResolved()) {
      throw new Refused(Feature.SUBSTITUTION, "a substitution ${...}", "plain values");
    }
    requireShallow(config.root(), 0);
    return config;
  }

  /** Returns a scalar as it was written. As a number, 500.000 would be 500, and 1.10 be 1.1. */
  public static String textOf(ConfigValue scalar) {
    return scalar.atKey("value").getString("value");
  }

  private static void requireShallow(ConfigValue value, int depth) {
    if (depth > MAX_DEPTH) {
      throw nestingError();
    }
    Collection<ConfigValue> parts =
        switch (value) {
          case ConfigObject object -> object.values();
          case ConfigList list -> list;
          default -> List.of();
        };
    parts.forEach(part -> requireShallow(part, depth + 1));
  }

  private static Refused nestingError() {
    return new Refused(
        Feature.DEEP_NESTING,
        "blocks or lists that are nested too deeply",
        "at most " + MAX_DEPTH + " levels");
  }

  private record Includer(Function<Path, Optional<Config>> included)
      implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return this; // The library's includer would also load URLs and resources.
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
      throw includeError("include \"" + what + "\"");
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
      return included
          .apply(what.toPath())
          .orElseThrow(() -> includeError("include file(\"" + what + "\")"))
          .root();
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
      throw includeError("include url(\"" + what + "\")");
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String what) {
      throw includeError("include classpath(\"" + what + "\")");
    }

    private static Refused includeError(String found) {
      return new Refused(
          Feature.INCLUDE, found, "only include file(\"NAME\"), and only in config/adn.conf");
    }
  }
}
