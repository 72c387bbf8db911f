package org.alphadelta.node.api.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.read.RecordSource;

/**
 * A place between the events of a journal. Its text is a client's cursor, such as {@code
 * governor:7~1f0c9a44d2e07b35}, so the server keeps nothing for a client.
 *
 * @param older each stream's last event before this place
 */
record JournalCursor(SortedMap<String, Bookmark> older) {

  private static final String NO_STREAM = "0";

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  static JournalCursor parse(String text) {
    SortedMap<String, Bookmark> older = new TreeMap<>();
    if (!text.equals(NO_STREAM)) {
      for (String entry : text.split(",", -1)) {
        int colon = entry.indexOf(':');
        checkArgument(colon > 0, "not of the form STREAM:NUMBER");
        older.put(entry.substring(0, colon), Bookmark.parse(entry.substring(colon + 1)));
      }
    }
    return new JournalCursor(older);
  }

  /** Returns the cursor for a position of {@link org.alphadelta.journal.inspect.read.Timeline}. */
  static JournalCursor at(Map<String, Long> position, RecordSource records) {
    SortedMap<String, Bookmark> older = new TreeMap<>();
    position.forEach(
        (stream, sequence) -> {
          if (sequence > 0) {
            older.put(
                stream,
                records
                    .findRecordHash(new EventId(stream, sequence))
                    .map(link -> Bookmark.of(sequence, link))
                    .orElse(Bookmark.of(sequence)));
          }
        });
    return new JournalCursor(older);
  }

  Bookmark bookmarkOf(String stream) {
    return older.getOrDefault(stream, Bookmark.of(0));
  }

  /** Returns the streams in which this cursor does not name the same record as {@code actual}. */
  List<String> divergedStreams(JournalCursor actual) {
    return older.keySet().stream()
        .filter(stream -> !bookmarkOf(stream).isAt(actual.bookmarkOf(stream)))
        .toList();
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
