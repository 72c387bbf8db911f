package org.alphadelta.core;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Estimates when Alpha reaches a height, if its blocks keep their interval. Traffic can make that
 * earlier, and a stall later.
 *
 * @param height Alpha's height at {@code nowMillis}
 * @param intervalMillis the block interval, if it is known
 */
public record HeightForecast(long height, long nowMillis, OptionalLong intervalMillis) {
  /** Prints bare heights, for a chain whose height is unknown or deadlines that no longer count. */
  public static final HeightForecast NONE =
      new HeightForecast(Long.MAX_VALUE, 0, OptionalLong.empty());

  private static final long MINUTE_MILLIS = 60_000;
  private static final double YEAR_10000_MILLIS = 253_402_300_800_000.0;
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Returns when a height is reached if every block follows after the shortest interval. It is
   * empty if that is less than a minute before the usual estimate.
   */
  public Optional<String> formatEarliest(long future, long minIntervalMillis) {
    double blocks = Math.max(0, future - height);
    double earliest = nowMillis + blocks * minIntervalMillis;
    return intervalMillis.isPresent()
            && blocks * (intervalMillis.getAsLong() - minIntervalMillis) >= MINUTE_MILLIS
            && earliest < YEAR_10000_MILLIS
        ? Optional.of(MINUTE.format(Instant.ofEpochMilli((long) earliest)))
        : Optional.empty();
  }

  /**
   * Returns, for example, {@code 43210 (in about 24 h, at 2027-01-04 08:30 UTC)}. A height that has
   * been reached gets no estimate.
   */
  public String format(long future) {
    if (future <= height) {
      return Long.toString(future);
    }
    if (intervalMillis.isEmpty()) {
      return future + " (in " + Quantities.formatCount(future - height, "block") + ")";
    }
    double millis = (double) (future - height) * intervalMillis.getAsLong();
    String date =
        nowMillis + millis < YEAR_10000_MILLIS
            ? ", at " + MINUTE.format(Instant.ofEpochMilli(nowMillis + (long) millis))
            : "";
    return future + " (in about " + Durations.formatRounded(millis / 1000) + date + ")";
  }
}
