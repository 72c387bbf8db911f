package org.alphadelta.core.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes log levels while the node runs. A logger is named as {@code adn} for all of the
 * node's own lines, as an area such as {@code peer}, as a code, or as a library's package or class.
 */
public record LogLevels(LoggerContext loggers) {
  /** The logger that covers all of the node's own lines. */
  public static final String NODE = LogCode.ROOT;

  /** The level that makes a logger follow its parent again. */
  public static final String INHERIT = "inherit";

  public static final List<String> LEVELS =
      List.of("debug", "info", "warn", "error", "off", INHERIT);

  private static final String PREFIX = NODE + ".";

  public static LogLevels ofProcess() {
    return new LogLevels((LoggerContext) LoggerFactory.getILoggerFactory());
  }

  /** Returns the level of {@link #NODE} and of each logger that has a level of its own. */
  public SortedMap<String, String> all() {
    SortedMap<String, String> levels = new TreeMap<>();
    for (Logger logger : loggers.getLoggerList()) {
      if (logger.getLevel() != null && !logger.getName().equals(Logger.ROOT_LOGGER_NAME)) {
        String name = logger.getName();
        levels.put(
            name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name, levelOf(logger));
      }
    }
    levels.put(NODE, levelOf(loggers.getLogger(NODE)));
    return levels;
  }

  /**
   * Sets a level until the process exits. A library gets at most {@code info}, because its debug
   * lines are never written.
   *
   * @param level one of {@link #LEVELS}
   * @return false if there is no such logger, in which case nothing changes
   */
  public boolean set(String name, String level) {
    Optional<Logger> logger = find(name);
    if (logger.isPresent()) {
      boolean isLimited = level.equals("debug") && !isOwn(logger.get());
      String granted = isLimited ? "info" : level;
      logger.get().setLevel(granted.equals(INHERIT) ? null : Level.toLevel(granted));
      LogCode.LOG_LEVEL_CHANGED
          .with("logger", name)
          .with("new_level", granted)
          .log(
              "the operator has set the level of {} to {}{}",
              name,
              granted,
              isLimited ? ", because a library's debug lines can contain secrets" : "");
    }
    return logger.isPresent();
  }

  private static boolean isOwn(Logger logger) {
    return logger.getName().equals(NODE) || logger.getName().startsWith(PREFIX);
  }

  /** Returns whether {@link #set} knows a logger of this name. */
  public boolean exists(String name) {
    return find(name).isPresent();
  }

  private Optional<Logger> find(String name) {
    if (name.equals(NODE)) {
      return Optional.of(loggers.getLogger(NODE));
    }
    if (Arrays.stream(LogCode.values())
        .anyMatch(code -> code.code().equals(name) || code.area().equals(name))) {
      return Optional.of(loggers.getLogger(PREFIX + name));
    }
    return Optional.ofNullable(loggers.exists(name))
        .filter(logger -> !name.equals(Logger.ROOT_LOGGER_NAME));
  }

  private static String levelOf(Logger logger) {
    return logger.getEffectiveLevel().toString().toLowerCase(Locale.ROOT);
  }
}
