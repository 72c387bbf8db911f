package org.alphadelta.operator.founding;

import java.util.Optional;
import org.alphadelta.core.Digits;
import org.alphadelta.core.DurationInput;

/** A period of a chain as a person gives it: a number of blocks, or a time. */
@FunctionalInterface
public interface BlockPeriod {
  /** Describes the accepted text, for an error message. */
  String EXPECTED = "a period with a unit, such as 90m, 24h, 7d or 43200blocks";

  /** Returns the number of blocks at this block interval. A time is rounded up. */
  long toBlocks(long intervalMillis);

  static BlockPeriod of(long blocks) {
    return intervalMillis -> blocks;
  }

  /**
   * Reads {@code 43200blocks} or a time such as {@code 24h}. Returns empty for other text, also for
   * a bare number other than 0, which may be meant as days.
   */
  static Optional<BlockPeriod> parse(String text) {
    if (text.matches("0|[0-9]{1,18} ?blocks?")) {
      return Optional.of(of(Digits.toLong(text.replaceFirst(" ?blocks?", ""))));
    }
    // The caller refuses an interval of 0 with its own message.
    return DurationInput.parse(text)
        .map(time -> intervalMillis -> Math.ceilDiv(time.toMillis(), Math.max(1, intervalMillis)));
  }

  /** Like {@link #parse}, for an option or key whose name says that a bare number counts blocks. */
  static Optional<BlockPeriod> parseBlocks(String text) {
    return parse(text + "blocks").or(() -> parse(text));
  }
}
