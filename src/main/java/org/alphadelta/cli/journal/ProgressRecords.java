package org.alphadelta.cli.journal;

import java.util.function.Consumer;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;

/**
 * Records of which a person sees how many were read, and a bar where their number is known, while a
 * command reads them for longer than a second.
 */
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

  /** Counts on a terminal; elsewhere the source itself. */
  static RecordSource of(RecordSource source, ProgressLine line) {
    return line.isWatched() ? new ProgressRecords(source, line) : source;
  }

  /** Nothing where the number is not known, or when a command reads them once more. */
  private String bar() {
    if (count > all) {
      return "";
    }
    int done = Math.toIntExact(BAR * count / all);
    return "[" + "#".repeat(done) + " ".repeat(BAR - done) + "] " + 100 * count / all + " %, ";
  }

  @Override
  protected Consumer<StoredEntry> observer(String stream, long from) {
    return entry -> {
      count++;
      line.show(() -> bar() + count + " events read");
    };
  }
}
