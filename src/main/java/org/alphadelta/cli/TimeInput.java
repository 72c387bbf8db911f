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
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms",
          Duration.ofMillis(1),
          "s",
          Duration.ofSeconds(1),
          "m",
          Duration.ofMinutes(1),
          "min",
          Duration.ofMinutes(1),
          "h",
          Duration.ofHours(1),
          "d",
          Duration.ofDays(1),
          "day",
          Duration.ofDays(1),
          "days",
          Duration.ofDays(1),
          "w",
          Duration.ofDays(7));
  private static final Pattern PART = Pattern.compile("([0-9]{1,9}) ?([a-z]+) ?");

  /** Six parts of nine digits cannot overflow a count of milliseconds. */
  private static final Pattern TIME = Pattern.compile("(" + PART + "){1,6}");

  private TimeInput() {}

  /** Returns the time, or empty unless the text consists of whole numbers with units. */
  public static Optional<Duration> parse(String text) {
    if (!TIME.matcher(text).matches()) {
      return Optional.empty();
    }
    Duration sum = Duration.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      Duration unit = UNITS.get(part.group(2));
      if (unit == null) {
        return Optional.empty();
      }
      sum = sum.plus(unit.multipliedBy(Digits.toLong(part.group(1))));
    }
    return Optional.of(sum);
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
