package org.alphadelta.core.log;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** A line that is being put together. {@link LogCode} begins it, and {@link #log} ends it. */
public final class LogLine {
  private final Logger logger;
  private final Map<String, Object> fields = new LinkedHashMap<>();
  private Level level;

  LogLine(Logger logger, Level level) {
    this.logger = logger;
    this.level = level;
  }

  /**
   * Adds a field to the JSON form. The text form shows only the message.
   *
   * @param field a name in snake case
   * @param value an {@code Integer}, {@code Long} or {@code Boolean} keeps its type; anything else
   *     becomes a string
   */
  public LogLine with(String field, Object value) {
    fields.put(field, value);
    return this;
  }

  /** Replaces the code's usual level. */
  public LogLine atLevel(Level other) {
    level = other;
    return this;
  }

  /**
   * Logs the line without blocking. Any thread may call this, and the text may come from a peer.
   *
   * @param format a message in which each <code>{}</code> stands for an argument
   * @param arguments a last {@code Throwable} is logged as the cause
   */
  public void log(String format, @Nullable Object... arguments) {
    LoggingEventBuilder event = logger.atLevel(level);
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      event = event.addKeyValue(field.getKey(), field.getValue());
    }
    event.log(format, arguments);
  }
}
