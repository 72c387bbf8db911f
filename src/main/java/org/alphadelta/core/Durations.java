package org.alphadelta.core;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;

/** Formats durations for people. */
public final class Durations {
  private static final double MINUTE_SECONDS = 60;
  static final double HOUR_SECONDS = 60 * MINUTE_SECONDS;
  private static final double DAY_SECONDS = 24 * HOUR_SECONDS;

  private Durations() {}

  /** Returns "42 s", "3 min 5 s" or "26 h 4 min". A negative duration counts as zero. */
  public static String format(long millis) {
    long seconds = Math.max(0, millis) / 1000;
    if (seconds < 60) {
      return seconds + " s";
    }
    return seconds < 3600
        ? seconds / 60 + " min " + seconds % 60 + " s"
        : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
  }

  /** Returns a rounded duration, such as {@code 3 min}. */
  public static String formatRounded(double seconds) {
    if (seconds < 2 * MINUTE_SECONDS) {
      return Math.round(seconds) + " s";
    }
    if (seconds < 2 * HOUR_SECONDS) {
      return Math.round(seconds / MINUTE_SECONDS) + " min";
    }
    return seconds < 4 * DAY_SECONDS
        ? Math.round(seconds / HOUR_SECONDS) + " h"
        : Math.round(seconds / DAY_SECONDS) + " days";
  }

  /** Returns seconds, rounded to one decimal: "2.0 s" for 1,960 ms. */
  public static String formatTenths(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
  }

  /** Returns seconds with at most one decimal, never rounded up: "1.9 s" for 1,960 ms, or "2 s". */
  public static String formatSeconds(long millis) {
    return millis / 1_000 + (millis % 1_000 < 100 ? "" : "." + millis % 1_000 / 100) + " s";
  }

  /** Returns "12.3 s" below 100 s, and from there on a rounded duration such as "3 min". */
  public static String formatTenthsOrRounded(long millis) {
    return millis < 100_000 ? formatTenths(millis) : formatRounded(millis / 1_000.0);
  }

  /** Returns seconds with three decimals, such as "12.345s", which a command's option can read. */
  public static String formatExact(long millis) {
    return BigDecimal.valueOf(millis, 3) + "s";
  }

  /** Returns a duration as a HOCON file has it, such as "200ms", "5s" or "1h". */
  public static String formatHocon(Duration time) {
    long millis = time.toMillis();
    if (millis % 1_000 != 0) {
      return millis + "ms";
    }
    if (millis == 0 || millis % 3_600_000 != 0) {
      return millis / 1_000 + "s";
    }
    return millis % 86_400_000 == 0 ? time.toDays() + "d" : time.toHours() + "h";
  }
}
