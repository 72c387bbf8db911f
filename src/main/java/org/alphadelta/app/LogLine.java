package org.alphadelta.app;

import ch.qos.logback.classic.pattern.ThrowableHandlingConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.util.stream.Stream;
import org.alphadelta.core.Printable;
import org.jspecify.annotations.Nullable;

/**
 * The message of a log event as one printable line, and an exception below it. Named in {@code
 * conf/logback.xml}, so that no caller has to remember that a peer may have written the text.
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
   * A database that refuses or is away is no defect of ours, and where it was noticed helps nobody.
   */
  private static boolean isOfDatabase(@Nullable IThrowableProxy failure) {
    return failure != null
        && (Stream.of("java.sql.", "org.postgresql.", "org.alphadelta.cluster.SeatLost")
                .anyMatch(failure.getClassName()::startsWith)
            || isOfDatabase(failure.getCause()));
  }
}
