package org.alphadelta.journal.inspect.read;

import java.util.HashMap;
import java.util.Map;

/** The time before which a reader of one journal needs only landmarks. Not thread-safe. */
public final class Horizon {
  private final long millis;
  private final Map<String, SkippedPast> pasts = new HashMap<>();

  /** With 0, nothing is skipped. */
  public Horizon(long millis) {
    this.millis = millis;
  }

  /**
   * Returns the horizon of a reader that needs nothing but landmarks from the stream {@code node}.
   */
  public static Horizon atTheEnd() {
    return new Horizon(Long.MAX_VALUE);
  }

  public long millis() {
    return millis;
  }

  /** Returns what lies before this time in a stream, which it skims only once. */
  public SkippedPast findPast(RecordSource source, String stream) {
    return pasts.computeIfAbsent(stream, first -> SkippedPast.before(millis, source, stream));
  }
}
