package org.alphadelta.node.config;

import com.google.common.collect.Maps;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.core.text.UserText;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.jspecify.annotations.Nullable;

/**
 * Loads a node's configuration and reports all errors at once. A command-line option overrides an
 * environment variable, which overrides {@code config/adn.conf}, which overrides the default.
 */
public final class ConfigLoader {
  /**
   * Environment variables of the launcher and the command line, which are not configuration keys.
   */
  private static final Set<String> FOREIGN_VARIABLES =
      Set.of(
          "ADN_ARCHIVE",
          "ADN_BUILD",
          "ADN_HOME",
          "ADN_JAVA_OPTS",
          "ADN_LOG",
          "ADN_SIGNER_PIN",
          "ADN_TOKEN",
          "ADN_TOKEN_FILE");

  private final List<Setting<?>> known = ConfigKeys.ALL;
  private final List<ConfigProblem> problems = new ArrayList<>();
  private boolean unreadable;
  private @Nullable Throwable readFailure;

  private ConfigLoader() {}

  /** An unparsed value. {@code shown} is the text as the operator wrote it. */
  private record Raw(Object value, String shown, String origin) {}

  /**
   * Loads the configuration of a home.
   *
   * @param options values from the command line, by full key
   * @param environment the process environment; only variables that start with {@code ADN_} are
   *     read
   * @throws ConfigException with all errors that were found
   */
  public static NodeConfig load(
      HomeLayout home, Map<String, String> options, Map<String, String> environment)
      throws ConfigException {
    ConfigLoader loader = new ConfigLoader();
    Map<String, Raw> raw = new TreeMap<>();
    loader.collectFromFile(home.config(), raw);
    return loader.buildConfig(home, raw, options, environment);
  }

  /**
   * Loads {@code text} as if it were the home's configuration file, ignoring options and the
   * environment.
   *
   * @throws ConfigException with all errors that were found
   */
  public static NodeConfig loadFromText(HomeLayout home, String text) throws ConfigException {
    ConfigLoader loader = new ConfigLoader();
    Map<String, Raw> raw = new TreeMap<>();
    loader.parse(raw, "command line", () -> Hocon.parse(text, "command line"));
    return loader.buildConfig(home, raw, Map.of(), Map.of());
  }

  /**
   * Returns one setting even if the rest of the configuration is wrong, or its default if the
   * setting itself is wrong. {@link #load} reports the problems.
   *
   * @throws java.util.NoSuchElementException if the setting has no default
   */
  public static <T> T readOneOrDefault(
      HomeLayout home, Map<String, String> environment, Setting<T> setting) {
    ConfigLoader loader = new ConfigLoader();
    Map<String, Raw> raw = new TreeMap<>();
    loader.collectFromFile(home.config(), raw);
    loader.collectFromEnvironment(environment, raw);
    return Optional.ofNullable(raw.get(setting.key()))
        .flatMap(given -> setting.format().parse(given.value()))
        .or(
            () ->
                setting
                    .standard()
                    .flatMap(text -> setting.format().parse(parseDefault(text).value())))
        .orElseThrow();
  }

  /** Returns the absolute paths of the files that a home's configuration file includes. */
  public static List<Path> listIncludes(HomeLayout home) {
    return ConfigFile.listIncludes(home.config());
  }

  private NodeConfig buildConfig(
      HomeLayout home,
      Map<String, Raw> raw,
      Map<String, String> options,
      Map<String, String> environment)
      throws ConfigException {
    if (unreadable) {
      // Without a parsed file, missing keys cannot be detected.
      throw new ConfigException(problems, readFailure);
    }
    collectFromEnvironment(environment, raw);
    collectFromOptions(options, raw);
    Map<String, Settings.Entry> entries = new LinkedHashMap<>();
    for (Setting<?> setting : known) {
      parseSetting(setting, home.config(), Optional.ofNullable(raw.get(setting.key())))
          .ifPresent(entry -> entries.put(setting.key(), entry));
    }
    Settings settings = new Settings(entries);
    if (problems.isEmpty()) {
      checkPortsDiffer(settings);
      checkSentryIsPublic(new NodeConfig(home, settings));
      checkAllHistoryExcludesPruning(settings);
    }
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    NodeConfig config = new NodeConfig(home, settings);
    if (raw.containsKey(ClusterKeys.RETIRED_SERVERS)
        && !settings.get(ClusterKeys.MACHINE).isEmpty()
        && !config.hasSiblings()) {
      throw FormatFile.databaseClusterError(
          home.root(),
          ClusterKeys.MACHINE.key() + " and " + ClusterKeys.RETIRED_SERVERS + " are set");
    }
    return config;
  }

  private void collectFromFile(Path file, Map<String, Raw> raw) {
    if (!Files.isReadable(file)) {
      addProblem(
          file.toString(), "no readable file", "the configuration that 'adn init' writes", "home");
      unreadable = true;
      return;
    }
    parse(raw, file.toString(), () -> ConfigFile.parse(file));
  }

  private void parse(Map<String, Raw> raw, String source, Supplier<Config> parser) {
    try {
      collectKeys("", parser.get().root(), raw);
    } catch (Hocon.Refused e) {
      unreadable = true;
      addProblem("syntax", e.found(), e.expected(), source);
    } catch (com.typesafe.config.ConfigException.IO e) {
      unreadable = true;
      readFailure = e.getCause();
      boolean isLarge = e.getCause() instanceof UserText.TooLarge;
      addProblem(
          isLarge ? e.origin().description() : "syntax",
          isLarge
              ? "more than " + Hocon.MAX_BYTES + " bytes"
              : "no readable " + e.origin().description(),
          isLarge ? "a smaller configuration file" : "the file that the configuration includes",
          source);
    } catch (com.typesafe.config.ConfigException e) {
      unreadable = true;
      String where = e.origin() == null ? source : formatOrigin(e.origin());
      addProblem(
          "syntax", "'" + firstLine(String.valueOf(e.getMessage())) + "'", "a HOCON file", where);
    }
  }

  private void collectKeys(String prefix, ConfigObject object, Map<String, Raw> raw) {
    for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(object).entrySet()) {
      String key = prefix + entry.getKey();
      ConfigValue value = entry.getValue();
      String origin = formatOrigin(value.origin());
      if (isKnown(key) || ClusterKeys.RETIRED.contains(key)) {
        String shown =
            value.valueType() == ConfigValueType.NUMBER
                ? Hocon.textOf(value)
                : value.render(ConfigRenderOptions.concise());
        raw.put(key, new Raw(unwrap(value), shown, origin));
      } else if (isSection(key)) {
        if (value instanceof ConfigObject section) {
          collectKeys(key + ".", section, raw);
        } else {
          String shown = value.render(ConfigRenderOptions.concise());
          addProblem(key, shown, "a section with " + describeKeysBelow(key), origin);
        }
      } else if (value instanceof ConfigObject section && !section.isEmpty()) {
        collectKeys(key + ".", section, raw); // an unknown section: report the keys in it
      } else {
        addUnknownKeyProblem(key, origin);
      }
    }
  }

  private void collectFromEnvironment(Map<String, String> environment, Map<String, Raw> raw) {
    Map<String, String> keys = new TreeMap<>();
    known.forEach(setting -> keys.put(setting.environmentVariable(), setting.key()));
    Map<String, String> retired =
        Maps.uniqueIndex(ClusterKeys.RETIRED, Setting::environmentVariableOf);
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      if (ServiceLinks.isInjected(name, variable.getValue())) {
        continue;
      }
      String key = keys.getOrDefault(name, retired.get(name));
      if (key != null) {
        raw.put(
            key,
            new Raw(variable.getValue(), "'" + variable.getValue() + "'", "environment " + name));
      } else if (name.startsWith("ADN_") && !FOREIGN_VARIABLES.contains(name)) {
        addProblem(
            name,
            "an unknown variable",
            NearestKey.of(name, keys.keySet())
                .map(n -> "a known variable such as " + n)
                .orElse("none"),
            "environment");
      }
    }
  }

  private void collectFromOptions(Map<String, String> options, Map<String, Raw> raw) {
    for (Map.Entry<String, String> option : new TreeMap<>(options).entrySet()) {
      if (isKnown(option.getKey())) {
        raw.put(
            option.getKey(),
            new Raw(option.getValue(), "'" + option.getValue() + "'", "command line"));
      } else {
        addUnknownKeyProblem(option.getKey(), "command line");
      }
    }
  }

  private Optional<Settings.Entry> parseSetting(
      Setting<?> setting, Path file, Optional<Raw> given) {
    Optional<Raw> raw = given.or(() -> setting.standard().map(ConfigLoader::parseDefault));
    if (raw.isEmpty()) {
      addProblem(setting.key(), "nothing", setting.format().expected(), file.toString());
      return Optional.empty();
    }
    Raw found = raw.get();
    String shown = setting.format().censor().apply(found.value()).orElse(found.shown());
    Optional<?> value = setting.format().parse(found.value());
    if (value.isEmpty()) {
      addProblem(setting.key(), shown, setting.format().expected(), found.origin());
    }
    return value.map(v -> new Settings.Entry(setting.key(), v, shown, found.origin()));
  }

  /** The committee dials a sentry in place of its validator. */
  private void checkSentryIsPublic(NodeConfig config) {
    Settings settings = config.settings();
    if (settings.get(ConfigKeys.P2P_GUARDED_PEERS).isEmpty()) {
      return;
    }
    String origin = settings.entry(ConfigKeys.P2P_GUARDED_PEERS).origin();
    if (!settings.get(ConfigKeys.P2P_SENTRIES).isEmpty()) {
      addProblem(
          ConfigKeys.P2P_GUARDED_PEERS.key(),
          "guarded peers on a node that has sentries",
          "this key only on the sentries",
          origin);
    } else if (config.p2p().dialableHost().isEmpty()) {
      addProblem(
          ConfigKeys.P2P_ADVERTISED_HOST.key(),
          "nothing",
          "the public host of this sentry, because it has guarded peers",
          origin);
    }
  }

  private void checkAllHistoryExcludesPruning(Settings settings) {
    int kept = settings.get(ConfigKeys.KEPT_BLOCKS);
    if (kept > 0 && settings.get(ConfigKeys.ALL_HISTORY)) {
      addProblem(
          ConfigKeys.KEPT_BLOCKS.key(),
          String.valueOf(kept),
          "0, because " + ConfigKeys.ALL_HISTORY.key() + " is true",
          settings.entry(ConfigKeys.KEPT_BLOCKS).origin());
    }
  }

  private void checkPortsDiffer(Settings settings) {
    Map<Integer, Setting<Integer>> taken = new TreeMap<>();
    List<Setting<Integer>> ports =
        new ArrayList<>(
            List.of(
                ConfigKeys.P2P_PORT,
                ConfigKeys.REST_PORT,
                ConfigKeys.ADMIN_PORT,
                ClusterKeys.PORT));
    settings.get(RemoteSignerKeys.LINK_KEY).ifPresent(key -> ports.add(RemoteSignerKeys.PORT));
    for (Setting<Integer> setting : ports) {
      int port = settings.get(setting);
      Setting<Integer> other = port == 0 ? null : taken.put(port, setting);
      if (other != null) {
        addProblem(
            setting.key(),
            String.valueOf(port),
            "a different port from " + other.key(),
            settings.entry(setting).origin());
      }
    }
  }

  /** Parses a default value exactly as if it were written in a file. */
  private static Raw parseDefault(String text) {
    ConfigValue value = ConfigFactory.parseString("v = " + text).getValue("v");
    return new Raw(unwrap(value), text, "default");
  }

  private static Object unwrap(ConfigValue value) {
    return switch (value.valueType()) {
      case NULL -> new NoValue();
      case NUMBER -> Hocon.textOf(value);
      case LIST -> ((ConfigList) value).stream().map(ConfigLoader::unwrap).toList();
      default -> value.unwrapped();
    };
  }

  /**
   * A placeholder for a key that the configuration sets to {@code null}. No {@link ValueFormat}
   * accepts the placeholder, so the key is reported as an error.
   */
  private record NoValue() {}

  private void addUnknownKeyProblem(String key, String origin) {
    List<String> names = known.stream().map(Setting::key).toList();
    String nearest = NearestKey.of(key, names).orElse("none");
    addProblem(key, "an unknown key", "a known key such as " + nearest, origin);
  }

  private void addProblem(String key, String found, String expected, String origin) {
    problems.add(new ConfigProblem(key, found, expected, origin));
  }

  private boolean isKnown(String key) {
    return known.stream().anyMatch(setting -> setting.key().equals(key));
  }

  private boolean isSection(String key) {
    return known.stream().anyMatch(setting -> setting.key().startsWith(key + "."));
  }

  private String describeKeysBelow(String key) {
    return String.join(
        ", ",
        known.stream().map(Setting::key).filter(k -> k.startsWith(key + ".")).limit(5).toList());
  }

  private static String formatOrigin(ConfigOrigin origin) {
    String file = origin.withLineNumber(-1).description();
    if (file.equals("command line")) {
      return file;
    }
    return origin.lineNumber() > 0 ? file + ":" + origin.lineNumber() : file;
  }

  private static String firstLine(String message) {
    return message.lines().findFirst().orElse("");
  }
}
