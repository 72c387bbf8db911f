package org.alphadelta.chaos.history;

/** One event as a line of JSON that refers to no other line, for passing it between processes. */
public final class EventLine {
  private EventLine() {}

  public static String write(Event event) {
    Line line = Line.empty();
    new EventWriter().write(event, line);
    return line.sealed();
  }

  /**
   * Reads the output of {@link #write}.
   *
   * @throws IllegalArgumentException if the text is malformed, or is the delivery or loss of a
   *     message, which needs the line of its sending
   */
  public static Event read(String text) {
    return new HistoryLineReader()
        .read(Line.parse(text).orElseThrow(() -> new IllegalArgumentException("not JSON")));
  }
}
