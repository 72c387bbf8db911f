package org.alphadelta.app;

import ch.qos.logback.classic.pattern.ThrowableHandlingConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.util.stream.Stream;
import org.alphadelta.core.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Formats a log message as one printable line, followed by its exception. {@code conf/logback.xml}
 * applies it to every message, because a message may contain text from an untrusted peer.
 */
public final class LogLine extends ThrowableHandlingConverter {
  @Override
  public String convert(ILoggingEvent event) {
    StringBuilder text = new StringBuilder(Printable.line(event.getFormattedMessage()));
    String begin = "";
    boolean traced = !isOfDatabase(event.getThrowableProxy());
    for (IThrowableProxy at = event.getThrowableProxy(); at != null; at = at.getCause()) {
      text.append('\n').append(begin).append(at.getClassName());
      if (at.getMessage() != null) {
        text.append(": ").append(Printable.line(at.getMessage()));
      }
      StackTraceElementProxy[] trace = at.getStackTraceElementProxyArray();
      for (int i = 0; traced && i < trace.length - at.getCommonFrames(); i++) {
        text.append("\n\t").append(trace[i]);
      }
      begin = "Caused by: ";
    }
    return text.toString();
  }

  /**
   * Returns whether the database caused the failure. Such failures are not bugs, so their stack
   * traces are omitted.
   */
  private static boolean isOfDatabase(@Nullable IThrowableProxy failure) {
    return failure != null
        && (Stream.of("java.sql.", "org.postgresql.", "org.alphadelta.cluster.SeatLost")
                .anyMatch(failure.getClassName()::startsWith)
            || isOfDatabase(failure.getCause()));
  }
}
