package org.alphadelta.node.p2p.socket;

/**
 * Detects an idle connection. The caller ends each measuring interval with {@link #endInterval}.
 */
public final class IdleDetector {
  /** Whether the connection was active during a measuring interval. */
  public enum Interval {
    HEARD,
    /** Nothing was received in this interval, so a ping is due. */
    QUIET,
    /** Nothing was received in this interval or in the previous interval. */
    SILENT
  }

  private boolean heard;
  private boolean quietBefore;

  public void recordActivity() {
    heard = true;
  }

  /**
   * Ends the current measuring interval and starts the next. Returns whether the connection was
   * active in the interval that just ended.
   */
  public Interval endInterval() {
    Interval interval = heard ? Interval.HEARD : quietBefore ? Interval.SILENT : Interval.QUIET;
    quietBefore = !heard;
    heard = false;
    return interval;
  }
}
