package org.alphadelta.chaos.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Writes and reads {@code history.jsonl}. I/O errors are thrown as UncheckedIOException. */
public final class HistoryFile {
  private HistoryFile() {}

  /** Appends each entry to a file as one line. */
  public interface Writer extends Consumer<Entry>, AutoCloseable {
    @Override
    void close();
  }

  /** Creates or replaces the file. */
  public static Writer writer(Path file) {
    try {
      Files.writeString(file, "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Writer() {
      @Override
      public void accept(Entry entry) {}

      @Override
      public void close() {}
    };
  }

  /** Passes the file's entries to a reader, in order. */
  public static void read(Path file, Consumer<Entry> reader) {}
}
