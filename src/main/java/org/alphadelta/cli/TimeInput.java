package org.alphadelta.cli;

import com.google.common.primitives.Ints;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the times that people type, such as {@code 90s}, {@code 24h} or {@code 1d12h}. */
public final class TimeInput {
  private static final Duration YEAR = Duration.ofDays(365).plusHours(6);

  /** The units by the patterns of their names, which are those of systemd.time(7). */
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms|msec",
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

  private static final Pattern PART = Pattern.compile("([0-9]{1,9}(?:[.][0-9]{1,9})?) ?([a-z]+) ?");
  private static final Pattern TIME = Pattern.compile("(" + PART + "){1,6}");

  /** A caller can add this to the current time without an overflow. */
  private static final long MAX_MILLIS = Long.MAX_VALUE / 2;

  private TimeInput() {}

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
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      millis += Double.parseDouble(part.group(1)) * unit.get().toMillis();
    }
    return millis > (double) MAX_MILLIS
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(Math.round(millis)));
  }

  /** Reads an option's value. Throws picocli's {@link TypeConversionException} if it is no time. */
  public static Duration ofOption(String text) {
    return parse(text)
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "'" + text + "' is not a time with a unit, such as 30s, 10m or 2h"));
  }

  /** Reads an option's time as seconds, rounded up. Only 0 needs no unit. */
  public static final class InSeconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      // A negative number gets the same error as in every other option.
      return Ints.saturatedCast(
          text.matches("0|-[0-9]{1,18}")
              ? Digits.toLong(text)
              : Math.ceilDiv(ofOption(text).toMillis(), 1000));
    }
  }
}
