package org.alphadelta.api.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.Digits;

/**
 * A place between the events of a journal. Its text is a client's cursor, such as {@code
 * governor:7,node:2}, so the server keeps nothing for a client.
 *
 * @param older the sequence number of each stream's last event before this place
 */
record JournalCursor(SortedMap<String, Long> older) {
  static final JournalCursor BEGINNING = new JournalCursor(new TreeMap<>());
  private static final String NO_STREAM = "0";

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  static JournalCursor parse(String text) {
    SortedMap<String, Long> older = new TreeMap<>();
    if (!text.equals(NO_STREAM)) {
      for (String entry : text.split(",", -1)) {
        int colon = entry.indexOf(':');
        long sequence = Digits.toLong(entry.substring(colon + 1));
        checkArgument(colon > 0 && sequence >= 0, "not of the form STREAM:NUMBER");
        older.put(entry.substring(0, colon), sequence);
      }
    }
    return new JournalCursor(older);
  }

  long of(String stream) {
    return older.getOrDefault(stream, 0L);
  }

  @Override
  public String toString() {
    return older.isEmpty()
        ? NO_STREAM
        : older.entrySet().stream()
            .map(entry -> entry.getKey() + ":" + entry.getValue())
            .collect(Collectors.joining(","));
  }
}
