package org.alphadelta.cli;

import java.time.Duration;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;

/** Shows a progress line on the terminal once a command has run for more than a second. */
public final class ProgressLine implements AutoCloseable {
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

  public ProgressLine(Shell shell) {
    this.shell = shell;
    this.isWatched =
        !shell.isDumb() && (shell.terminal().isPresent() || Boolean.getBoolean(WATCHED));
  }

  public boolean isWatched() {
    return isWatched;
  }

  public void show(Supplier<String> text) {
    if (isWatched && clock.nanos() - due >= 0) {
      write(text.get());
    }
  }

  /** Shows a count followed by its label, if there is a terminal. */
  public void count(long number, String what) {
    if (isWatched) {
      show(() -> number + " " + what);
    }
  }

  @Override
  public void close() {
    erase();
  }

  /** Erases the progress line if the command's output goes to the same terminal. */
  void beforeOutput() {
    if (shell.terminal().isPresent()) {
      erase();
    }
  }

  public void erase() {
    if (isShown) {
      write("");
    }
  }

  private void write(String text) {
    due = clock.nanos() + REFRESH_INTERVAL.toNanos();
    isShown = !text.isEmpty();
    shell.err().print(ERASE + text);
    shell.err().flush();
  }
}
