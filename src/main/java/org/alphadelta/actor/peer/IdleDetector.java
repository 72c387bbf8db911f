package org.alphadelta.actor.peer;

/** Detects an idle connection. The caller ends each measuring interval with {@link #ended}. */
final class IdleDetector {
  /** The activity during an interval. */
  enum Interval {
    HEARD,
    /** Nothing was received in this interval, so a ping is due. */
    QUIET,
    /** Nothing was received in this interval or in the previous interval. */
    SILENT
  }

  private boolean heard;
  private boolean quietBefore;

  void heard() {
    heard = true;
  }

  /** Ends the current interval, starts the next, and returns the activity. */
  Interval ended() {
    Interval interval = heard ? Interval.HEARD : quietBefore ? Interval.SILENT : Interval.QUIET;
    quietBefore = !heard;
    heard = false;
    return interval;
  }
}
