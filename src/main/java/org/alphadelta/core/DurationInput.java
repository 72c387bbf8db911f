package org.alphadelta.core;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the durations that people type, such as {@code 90s}, {@code 24h} or {@code 1d12h}. */
public final class DurationInput {
  private static final Duration YEAR = Duration.ofDays(365).plusHours(6);

  /** The units by the patterns of their names, which are those of systemd.time(7) and HOCON. */
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ns|nano(second)?s?",
          Duration.ofNanos(1),
          "us|micro(second)?s?",
          Duration.ofNanos(1_000),
          "ms|msec|milli(second)?s?",
          Duration.ofMillis(1),
          "s|secs?|seconds?",
          Duration.ofSeconds(1),
          "m|mins?|minutes?",
          Duration.ofMinutes(1),
          "h|hrs?|hours?",
          Duration.ofHours(1),
          "d|days?",
          Duration.ofDays(1),
          "w|weeks?",
          Duration.ofDays(7),
          "months?",
          YEAR.dividedBy(12),
          "y|years?",
          YEAR);

  private static final Pattern PART =
      Pattern.compile("([0-9]{1,12}(?:[.][0-9]{1,9})?) ?([a-z]+) ?");
  private static final Pattern TIME = Pattern.compile("(" + PART + "){1,6}");

  /** A caller can add this to the current time without an overflow. */
  private static final long MAX_MILLIS = Long.MAX_VALUE / 2;

  private static final double NANOS_PER_MILLI = 1e6;

  private DurationInput() {}

  /**
   * Returns the time in whole milliseconds, or empty unless the text consists of numbers with
   * units.
   */
  public static Optional<Duration> parse(String text) {
    if (!TIME.matcher(text).matches()) {
      return Optional.empty();
    }
    double millis = 0;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      Optional<Duration> unit =
          UNITS.entrySet().stream()
              .filter(named -> part.group(2).matches(named.getKey()))
              .map(Map.Entry::getValue)
              .findAny();
      // Nobody means microseconds by "1.000ms", but in many languages it is a thousand.
      if (unit.isEmpty()
          || (unit.get().toMillis() <= 1 && part.group(1).matches("[1-9][0-9]{0,2}[.][0-9]{3}"))) {
        return Optional.empty();
      }
      millis += Double.parseDouble(part.group(1)) * (unit.get().toNanos() / NANOS_PER_MILLI);
    }
    return millis > (double) MAX_MILLIS
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(Math.round(millis)));
  }
}
