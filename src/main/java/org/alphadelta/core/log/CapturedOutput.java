package org.alphadelta.core.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Turns what libraries print past the logger into log lines. */
public final class CapturedOutput extends OutputStream {
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  private CapturedOutput() {}

  /** Logs the standard streams and the uncaught exceptions of this process from now on. */
  public static void install() {
    LogAppender.flush(); // starts Logback, which must not print into itself while it does so
    System.setOut(new PrintStream(new CapturedOutput(), false, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(new CapturedOutput(), false, StandardCharsets.UTF_8));

    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) ->
            LogCode.NODE_THREAD_FAILED.log("the thread {} has failed", thread.getName(), failure));
  }

  /** Logs the lines of java.util.logging from now on. That affects the whole JVM. */
  public static void captureJdkLogging() {
    Logger root = Logger.getLogger("");
    Arrays.stream(root.getHandlers()).forEach(root::removeHandler);
    root.addHandler(new JdkLines());
  }

  /** Keeps a line's level, which the JDK's own handler would turn into text on standard error. */
  private static final class JdkLines extends Handler {
    @Override
    public void publish(LogRecord line) {
      LoggerFactory.getLogger(String.valueOf(line.getLoggerName()))
          .atLevel(levelOf(line.getLevel().intValue()))
          .setCause(line.getThrown())
          .log("{}", new SimpleFormatter().formatMessage(line));
    }

    private static Level levelOf(int value) {
      if (value >= java.util.logging.Level.WARNING.intValue()) {
        return Level.WARN;
      }
      return value >= java.util.logging.Level.INFO.intValue() ? Level.INFO : Level.DEBUG;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }

  @Override
  public synchronized void write(int b) {
    if (b == '\n') {
      String text = line.toString(StandardCharsets.UTF_8).strip();
      line.reset();
      if (!text.isEmpty()) {
        LogCode.LIBRARY_OUTPUT.log("{}", text);
      }
    } else if (line.size() < LogContent.MAX_TEXT_CHARS) {
      line.write(b);
    }
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      write(bytes[i]);
    }
  }
}
