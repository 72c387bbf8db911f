package org.alphadelta.core.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.alphadelta.core.Secrets;
import org.slf4j.event.KeyValuePair;

/**
 * The content of a log line. Its texts have a bounded length and no {@link Secrets}, but are not
 * escaped yet.
 *
 * @param trace the lines of a stack trace, or none
 */
record LogContent(
    Instant time,
    String level,
    LogCode code,
    String message,
    Map<String, Object> fields,
    List<String> trace) {
  static final int MAX_TEXT_CHARS = 2000;
  static final int MAX_TRACE_LINES = 100;

  /**
   * Failures of a disk or of LevelDB are not bugs, so they get no stack trace. They are named as
   * text because their packages are in higher layers.
   */
  private static final List<String> EXPECTED_FAILURES =
      List.of(
          "org.iq80.leveldb.DBException",
          "org.fusesource.leveldbjni.internal.NativeDB$DBException",
          "org.alphadelta.journal.JournalDamage",
          "org.alphadelta.storage.disk.DiskFailure",
          "org.alphadelta.storage.disk.StoreDamage");

  static LogContent of(ILoggingEvent event) {
    LogCode code = LogCode.ofLogger(event.getLoggerName());
    String message = String.valueOf(event.getFormattedMessage());
    Map<String, Object> fields = new LinkedHashMap<>();
    if (code == LogCode.LIBRARY_MESSAGE) {
      fields.put("logger", event.getLoggerName());
      message = event.getLoggerName() + ": " + message;
    } else if (event.getKeyValuePairs() != null) {
      for (KeyValuePair pair : event.getKeyValuePairs()) {
        fields.put(
            pair.key,
            isIntegerOrBoolean(pair.value) ? pair.value : maskAndCut(String.valueOf(pair.value)));
      }
    }
    List<IThrowableProxy> causes = causes(event);
    IThrowableProxy expected =
        causes.stream().filter(LogContent::isStorageFailure).findFirst().orElse(null);
    if (expected != null) {
      String why = Objects.requireNonNullElse(expected.getMessage(), expected.getClassName());
      message = message.contains(why) ? message : message + " (" + why + ")";
    }
    List<String> trace = expected == null ? formatTrace(causes) : List.of();
    return new LogContent(
        event.getInstant(), event.getLevel().toString(), code, maskAndCut(message), fields, trace);
  }

  private static List<IThrowableProxy> causes(ILoggingEvent event) {
    List<IThrowableProxy> causes = new ArrayList<>();
    for (IThrowableProxy at = event.getThrowableProxy(); at != null; at = at.getCause()) {
      causes.add(at);
    }
    return causes;
  }

  /**
   * Returns whether a library has logged below INFO. Such lines dump buffers in pieces and in
   * hexadecimal, where no mask can recognize a secret, so they are never written.
   */
  static boolean isLibraryDebugLine(ILoggingEvent event) {
    return !event.getLevel().isGreaterOrEqual(Level.INFO)
        && LogCode.ofLogger(event.getLoggerName()) == LogCode.LIBRARY_MESSAGE;
  }

  /** Returns the line that stands for {@code count} suppressed lines, of which this is the last. */
  LogContent toSuppressionSummary(long count, Instant now) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put("suppressed", count);
    String note = count == 1 ? "1 line suppressed" : count + " lines suppressed, the last";
    return new LogContent(now, level, code, "[" + note + "] " + message, more, List.of());
  }

  private static boolean isIntegerOrBoolean(Object value) {
    return value instanceof Integer || value instanceof Long || value instanceof Boolean;
  }

  private static boolean isStorageFailure(IThrowableProxy failure) {
    return EXPECTED_FAILURES.stream().anyMatch(failure.getClassName()::startsWith);
  }

  private static List<String> formatTrace(List<IThrowableProxy> causes) {
    List<String> lines = new ArrayList<>();
    for (IThrowableProxy cause : causes) {
      String detail = cause.getMessage() == null ? "" : ": " + cause.getMessage();
      lines.add(maskAndCut((lines.isEmpty() ? "" : "Caused by: ") + cause.getClassName() + detail));
      StackTraceElementProxy[] frames = cause.getStackTraceElementProxyArray();
      int shown = Math.min(frames.length - cause.getCommonFrames(), MAX_TRACE_LINES / 3);
      for (int i = 0; i < shown; i++) {
        lines.add("  " + frames[i]);
      }
    }
    return List.copyOf(lines.subList(0, Math.min(lines.size(), MAX_TRACE_LINES)));
  }

  /** Every text of a line passes here. The mask comes first, because a cut could split a secret. */
  private static String maskAndCut(String whole) {
    String text = Secrets.mask(whole);
    return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
  }
}
