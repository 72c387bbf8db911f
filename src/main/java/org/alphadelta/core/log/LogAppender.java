package org.alphadelta.core.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the lines of the node and of its libraries to standard error. {@code conf/logback.xml}
 * installs it. A line passes {@link LogThrottle}, {@link LogFormat} and {@link LogQueue}.
 */
public final class LogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private static final String NAME = "stderr";
  private static final Duration TICK = Duration.ofSeconds(1);

  /** How long an exiting process waits for a blocked stream. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

  // The zone is loaded now, because its file cannot be opened once descriptors have run out.
  private final ZoneId zone = ZoneId.systemDefault();
  private final LogThrottle throttle = new LogThrottle(MonotonicClock.system());
  private final boolean isJournal = SystemdJournal.receivesStandardError();
  private final LogQueue queue =
      new LogQueue(
          new FileOutputStream(FileDescriptor.err),
          lost ->
              markLevel(
                  LogCode.LOG_LINES_LOST.level().name(), formatLossReport(lost, "standard error")));
  private volatile Optional<LogQueue> recent = Optional.empty();
  private volatile LogFormat format = LogFormat.TEXT;
  private volatile boolean isExiting;
  private volatile boolean isBlocked;

  /** Sets the form of all further lines of this process. */
  public static void setFormat(LogFormat format) {
    findInstalled().ifPresent(appender -> appender.format = format);
  }

  /** Also writes all further lines to a {@link RecentLog}, whose directory must exist. */
  public static void mirrorToFile(Path file) {
    findInstalled().filter(one -> one.recent.isEmpty()).ifPresent(one -> one.startFileMirror(file));
  }

  /** The copy has its own thread, because standard error must report a disk that hangs. */
  private void startFileMirror(Path file) {
    LogQueue copy = new LogQueue(new RecentLog(file), lost -> formatLossReport(lost, "the disk"));
    recent = Optional.of(copy);
    Thread.ofPlatform()
        .daemon()
        .name("recent-log")
        .start(() -> runWriteLoop(copy, Duration.ofHours(1)));
  }

  /** Writes the pending counts and lines, before the process ends without its shutdown hooks. */
  public static void flush() {
    findInstalled().ifPresent(LogAppender::drain);
  }

  /** Logs the counts of suppressed lines now, instead of at the end of their minute. */
  public static void reportSuppressedCounts() {
    findInstalled().ifPresent(LogAppender::enqueueSuppressedCounts);
  }

  /** Returns empty if the operator's logback.xml uses other appenders. */
  private static Optional<LogAppender> findInstalled() {
    return LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers
            && loggers.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(NAME)
                instanceof LogAppender appender
        ? Optional.of(appender)
        : Optional.empty();
  }

  @Override
  public void start() {
    super.start();
    Thread.ofPlatform().daemon().name("log").start(() -> runWriteLoop(queue, TICK));
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "log-exit"));
    } catch (IllegalStateException alreadyExiting) {
      isExiting = true;
    }
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (LogContent.isLibraryDebugLine(event)) {
      return;
    }
    LogContent entry = LogContent.of(event);
    synchronized (throttle) {
      if (throttle.tryAdmit(entry)) {
        enqueue(entry);
      }
    }
    if (isExiting) {
      awaitWritten(); // the process ends as soon as the last shutdown hook returns
    }
  }

  private void enqueue(LogContent entry) {
    String line = format.render(entry, zone);
    queue.add(markLevel(entry.level(), line));
    recent.ifPresent(copy -> copy.add(line));
  }

  private String markLevel(String level, String lines) {
    return isJournal ? SystemdJournal.prefixLines(level, lines) : lines;
  }

  private void runWriteLoop(LogQueue lines, Duration tick) {
    try {
      while (true) {
        lines.writeNext(tick);
        synchronized (throttle) {
          throttle.closeExpiredWindows(Instant.now()).forEach(this::enqueue);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void onShutdown() {
    isExiting = true;
    drain();
  }

  private void drain() {
    enqueueSuppressedCounts();
    awaitWritten();
  }

  private void enqueueSuppressedCounts() {
    synchronized (throttle) {
      throttle.closeAllWindows(Instant.now()).forEach(this::enqueue);
    }
  }

  private void awaitWritten() {
    try {
      if (!isBlocked && !queue.awaitEmpty(EXIT_TIMEOUT)) {
        isBlocked = true;
      }
      Optional<LogQueue> copy = recent;
      if (copy.isPresent() && !copy.get().awaitEmpty(EXIT_TIMEOUT)) {
        recent = Optional.empty();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String formatLossReport(long count, String target) {
    LogCode code = LogCode.LOG_LINES_LOST;
    String message = count + " lines were lost, because " + target + " was blocked or full";
    return format.render(
        new LogContent(
            Instant.now(), code.level().name(), code, message, Map.of("lost", count), List.of()),
        zone);
  }
}
