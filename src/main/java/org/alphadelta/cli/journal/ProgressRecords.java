package org.alphadelta.cli.journal;

import java.util.function.Consumer;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;

/** Shows how many records a command has read, with a progress bar if the total is known. */
final class ProgressRecords extends ObservedRecords {
  private static final int BAR = 30;

  private final ProgressLine line;
  private final long all;
  private long count;

  private ProgressRecords(RecordSource source, ProgressLine line) {
    super(source);
    this.line = line;
    this.all =
        source.streams().stream().mapToLong(stream -> source.highest(stream).orElse(0)).sum();
  }

  /**
   * Returns a view of {@code source} that shows reading progress on the terminal. Without a
   * terminal, returns {@code source} itself.
   */
  static RecordSource of(RecordSource source, ProgressLine line) {
    return line.isWatched() ? new ProgressRecords(source, line) : source;
  }

  /**
   * Returns the text of the progress bar. The text is empty if the total number of records is
   * unknown, or if the command reads records more than once.
   */
  private String bar() {
    if (count > all) {
      return "";
    }
    int done = Math.toIntExact(BAR * count / all);
    return "[#".repeat(done) + " ".repeat(BAR - done) + "] " + 100 * count / all + " %, ";
  }

  @Override
  protected Consumer<StoredEntry> observer(String stream, long from) {
    return entry -> {
      count++;
      line.show(() -> bar() + count + " events read");
    };
  }
}
