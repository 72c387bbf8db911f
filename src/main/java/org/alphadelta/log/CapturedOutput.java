package org.alphadelta.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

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
