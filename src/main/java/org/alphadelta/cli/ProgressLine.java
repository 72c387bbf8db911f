package org.alphadelta.cli;

import java.time.Duration;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;

/** A line on the terminal that says how far a command is, once it takes longer than a second. */
public final class ProgressLine implements AutoCloseable {
  /** Set by the launcher where output goes to a file, and messages still reach a terminal. */
  private static final String WATCHED = "progress.watched";

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final String ERASE = "\r\u001b[K";

  private final Shell shell;
  private final boolean isWatched;
  private final MonotonicClock clock = MonotonicClock.system();
  private long due = clock.nanos() + PAUSE.toNanos();
  private boolean isShown;

  public ProgressLine(Shell shell) {
    this.shell = shell;
    this.isWatched = shell.person().isPresent() || Boolean.getBoolean(WATCHED);
  }

  public boolean isWatched() {
    return isWatched;
  }

  public void show(Supplier<String> text) {
    if (clock.nanos() - due >= 0) {
      write(text.get());
    }
  }

  /** Shows a number and what it counts, if somebody watches. */
  public void count(long number, String what) {
    if (isWatched) {
      show(() -> number + " " + what);
    }
  }

  @Override
  public void close() {
    erase();
  }

  /** Makes room for output, if that goes to the terminal too. */
  void beforeOutput() {
    if (shell.person().isPresent()) {
      erase();
    }
  }

  public void erase() {
    if (isShown) {
      write("");
    }
  }

  private void write(String text) {
    due = clock.nanos() + PAUSE.toNanos();
    isShown = !text.isEmpty();
    shell.err().print(ERASE + text);
    shell.err().flush();
  }
}
