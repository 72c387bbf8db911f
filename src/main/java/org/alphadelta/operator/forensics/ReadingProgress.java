package org.alphadelta.operator.forensics;

import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.operator.access.ProgressDisplay;

/** Shows how many records a command has read, with a progress bar if the total is known. */
final class ReadingProgress {
  private static final int BAR = 30;

  private final long all;
  private long count;

  private ReadingProgress(RecordSource source) {
    this.all =
        source.streams().stream()
            .mapToLong(stream -> source.storedSequenceCounter(stream).orElse(0))
            .sum();
  }

  /** Returns a view of {@code source} that shows its progress if there is a terminal. */
  static RecordSource of(RecordSource source, ProgressDisplay line) {
    ReadingProgress progress = new ReadingProgress(source);
    return source.withEntryCallback(
        () -> {
          progress.count++;
          line.show(progress::text);
        });
  }

  /** There is no bar if the total is unknown, or if the command reads records more than once. */
  private String text() {
    String read = count + " events read";
    if (count > all) {
      return read;
    }
    int done = Math.toIntExact(BAR * count / all);
    return "["
        + "#".repeat(done)
        + " ".repeat(BAR - done)
        + "] "
        + 100 * count / all
        + " %, "
        + read;
  }
}
