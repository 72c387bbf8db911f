package org.alphadelta.core.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.alphadelta.core.MonotonicClock;

/**
 * Holds lines for the one thread that writes them, so that a blocked pipe or a full disk stalls no
 * other thread. Lines that do not fit or cannot be written are counted and reported later.
 */
final class LogQueue {
  static final int CAPACITY_CHARS = 1 << 20;

  private final OutputStream out;
  private final LongFunction<String> lossReport;
  private final MonotonicClock clock = MonotonicClock.system();

  /** The first line stays here until it is written. */
  private final Deque<String> lines = new ArrayDeque<>();

  private int chars;
  private long lost;

  /** Whether a failed write may have left a part of a line. Only the writing thread uses it. */
  private boolean isTorn;

  /** {@code lossReport} renders the line that reports a number of lost lines. */
  LogQueue(OutputStream out, LongFunction<String> lossReport) {
    this.out = out;
    this.lossReport = lossReport;
  }

  /** Adds a line, or counts it as lost. Never waits for the stream. */
  synchronized void add(String line) {
    if (chars + line.length() > CAPACITY_CHARS) {
      lost++;
      return;
    }
    lines.add(line);
    chars += line.length();
    notifyAll();
  }

  /** Writes the next line, after waiting up to {@code timeout} for one. */
  void writeNext(Duration timeout) throws InterruptedException {
    String line;
    synchronized (this) {
      if (!await(true, timeout)) {
        return;
      }
      line = lines.getFirst();
    }
    boolean written = tryWrite(line);
    long unreported;
    synchronized (this) {
      lost += written ? 0 : 1;
      unreported = written && lines.size() == 1 ? lost : 0;
    }
    boolean reported = unreported > 0 && tryWrite(lossReport.apply(unreported));
    synchronized (this) {
      lost -= reported ? unreported : 0;
      chars -= lines.removeFirst().length();
      notifyAll();
    }
  }

  /** Waits up to {@code timeout} until no line is left, and returns whether that happened. */
  boolean awaitEmpty(Duration timeout) throws InterruptedException {
    return await(false, timeout);
  }

  private synchronized boolean await(boolean hasLines, Duration timeout)
      throws InterruptedException {
    long deadline = clock.nanos() + timeout.toNanos();
    while (lines.isEmpty() == hasLines) {
      long left = deadline - clock.nanos();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  private boolean tryWrite(String line) {
    try {
      out.write((isTorn ? "\n" + line : line).getBytes(StandardCharsets.UTF_8));
      isTorn = false;
    } catch (IOException e) {
      isTorn = true;
    }
    return !isTorn;
  }
}
