package org.alphadelta.cli;

import com.google.common.primitives.Ints;
import java.time.Duration;
import org.alphadelta.core.Digits;
import org.alphadelta.core.DurationInput;
import org.alphadelta.operator.founding.BlockPeriod;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the values of options that take a duration; see {@link DurationInput}. */
public final class TimeInput {
  private TimeInput() {}

  /** Reads an option's value. Throws picocli's {@link TypeConversionException} if it is no time. */
  public static Duration parseDuration(String text) {
    return DurationInput.parse(text)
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
              : Math.ceilDiv(parseDuration(text).toMillis(), 1000));
    }
  }

  /** Reads an option with {@link BlockPeriod#parseBlocks}. */
  public static final class InBlocks implements ITypeConverter<BlockPeriod> {
    @Override
    public BlockPeriod convert(String text) {
      return BlockPeriod.parseBlocks(text)
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "'" + text + "' is not a number of blocks or a time"));
    }
  }
}
