package org.alphadelta.storage.conversion;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.storage.disk.Underway;

/** Turns how far a step has come into lines: one as each activity begins, and then one in 10 s. */
final class Progress {
  private static final Duration REPORT_EVERY = Duration.ofSeconds(10);

  private final Path subject;
  private final Consumer<String> lines;
  private String lastActivity = "";
  private long lastNanos;

  Progress(Path subject, Consumer<String> lines) {
    this.subject = subject;
    this.lines = lines;
  }

  /** It may be called often. {@code total} is 0 if it is not known. */
  void report(String activity, long done, long total) {
    Underway.reportProgress();
    long now = MonotonicClock.system().nanos();
    if (!activity.equals(lastActivity) || now - lastNanos >= REPORT_EVERY.toNanos()) {
      lastActivity = activity;
      lastNanos = now;
      lines.accept(
          lenientFormat(
              "%s: %s, %s %s", subject, activity, done, total == 0 ? "so far" : "of " + total));
    }
  }

  /** Returns what to run for each item of an activity whose length is not known. */
  Runnable createCounter(String activity) {
    AtomicLong done = new AtomicLong();
    return () -> report(activity, done.getAndIncrement(), 0);
  }
}
