package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Range;
import com.google.common.math.LongMath;
import org.alphadelta.core.Durations;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * A span of time in milliseconds since 1970. If a clock was set back within it, it has no length.
 *
 * @param fromMillis 0 if the beginning is unknown
 * @param untilMillis {@link #OPEN} if the journal records no end
 */
public record TimeSpan(long fromMillis, long untilMillis) {
  public static final long OPEN = Long.MAX_VALUE;

  /**
   * Spans this close belong together, because a node needs a moment to vote again after a fault.
   */
  static final long NEAR_MILLIS = 5_000;

  /** A block is dated before its votes, and a node observes only once a second. */
  private static final long LEAD_MILLIS = 2_000;

  public TimeSpan {
    untilMillis = Math.max(fromMillis, untilMillis);
  }

  static TimeSpan at(long millis) {
    return new TimeSpan(millis, millis);
  }

  public boolean isOpen() {
    return untilMillis == OPEN;
  }

  long lengthMillis() {
    return untilMillis - fromMillis;
  }

  Range<Long> range() {
    return Range.closed(fromMillis, untilMillis);
  }

  /** Returns the range with {@link #NEAR_MILLIS} added at both ends. */
  Range<Long> rangeWithMargin() {
    return Range.closed(fromMillis - NEAR_MILLIS, LongMath.saturatedAdd(untilMillis, NEAR_MILLIS));
  }

  /** Returns the times of the blocks that an obstacle during this span can have cost. */
  Range<Long> affectedBlockTimeRange() {
    return Range.closed(fromMillis - LEAD_MILLIS, rangeWithMargin().upperEndpoint());
  }

  boolean isNear(TimeSpan other) {
    return rangeWithMargin().isConnected(other.range());
  }

  TimeSpan extendTo(TimeSpan other) {
    return new TimeSpan(
        Math.min(fromMillis, other.fromMillis), Math.max(untilMillis, other.untilMillis));
  }

  /** Returns the beginning of a sentence, such as "2026-01-31T03:00:00.000Z, for 57 s". */
  @Override
  public String toString() {
    if (fromMillis == 0) {
      return isOpen() ? "At an unknown time" : "Before " + Timeline.formatTime(untilMillis);
    }
    if (isOpen()) {
      return "Since " + Timeline.formatTime(fromMillis);
    }
    return Timeline.formatTime(fromMillis)
        + (lengthMillis() < 1_000 ? "" : ", for " + Durations.format(lengthMillis()));
  }
}
