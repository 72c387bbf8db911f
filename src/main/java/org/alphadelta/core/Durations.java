package org.alphadelta.core;

/** Formats durations for people. */
public final class Durations {
  private Durations() {}

  /** Returns "42 s", "3 min 5 s" or "26 h 4 min". A negative duration counts as zero. */
  public static String text(long millis) {
    long seconds = Math.max(0, millis) / 1000;
    if (seconds < 60) {
      return seconds + " s";
    }
    return seconds < 3600
        ? seconds / 60 + " min " + seconds % 60 + " s"
        : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
  }
}
