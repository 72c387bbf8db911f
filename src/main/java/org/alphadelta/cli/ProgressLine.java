package org.alphadelta.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.operator.access.ProgressDisplay;

/** Shows a progress line on the terminal once a command has run for more than a second. */
public final class ProgressLine implements ProgressDisplay, AutoCloseable {
  /**
   * The launcher script sets this system property when stdout is redirected but stderr is a
   * terminal. The progress line is then still shown.
   */
  private static final String WATCHED = "progress.watched";

  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
  private static final String ERASE = "\r\u001b[K";

  private final Shell shell;
  private final boolean isWatched;
  private final MonotonicClock clock = MonotonicClock.system();
  private long due = clock.nanos() + REFRESH_INTERVAL.toNanos();
  private boolean isShown;
  private Optional<Thread> timer = Optional.empty();

  public ProgressLine(Shell shell) {
    this.shell = shell;
    this.isWatched =
        !shell.isDumb() && (shell.terminal().isPresent() || Boolean.getBoolean(WATCHED));
  }

  public boolean hasCapableTerminal() {
    return isWatched;
  }

  @Override
  public void show(Supplier<String> text) {
    if (isWatched && clock.nanos() - due >= 0) {
      write(text.get());
    }
  }

  /** Shows a count followed by its label, if there is a terminal. */
  @Override
  public void showCount(long number, String what) {
    if (isWatched) {
      show(() -> number + " " + what);
    }
  }

  /**
   * Shows {@code activity} and the seconds that it has taken, until {@link #erase}. This is for
   * work that has nothing to count. Call {@link #erase} before asking a question.
   */
  @Override
  public synchronized void showActivity(String activity) {
    erase();
    if (isWatched) {
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .name("progress")
              .unstarted(() -> refreshUntilErased(activity));
      timer = Optional.of(thread);
      thread.start();
    }
  }

  private void refreshUntilErased(String activity) {
    long began = clock.nanos();
    try {
      do {
        Thread.sleep(REFRESH_INTERVAL);
        // The cursor returns to the start of the line, so that a note overwrites the text.
      } while (writeUnlessErased(
          activity + ", " + Duration.ofNanos(clock.nanos() - began).toSeconds() + " s\r"));
    } catch (InterruptedException erased) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean writeUnlessErased(String text) {
    boolean isCurrent = timer.equals(Optional.of(Thread.currentThread()));
    if (isCurrent) {
      write(text);
    }
    return isCurrent;
  }

  @Override
  public void close() {
    erase();
  }

  /** Erases the progress line if the command's output goes to the same terminal. */
  void eraseBeforeOutput() {
    if (shell.terminal().isPresent()) {
      erase();
    }
  }

  @Override
  public synchronized void erase() {
    timer.ifPresent(Thread::interrupt);
    timer = Optional.empty();
    if (isShown) {
      write("");
    }
  }

  private synchronized void write(String text) {
    due = clock.nanos() + REFRESH_INTERVAL.toNanos();
    isShown = !text.isEmpty();
    shell.err().print(ERASE + text);
    shell.err().flush();
  }
}
