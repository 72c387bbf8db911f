package org.alphadelta.cli;

import java.util.Optional;
import org.alphadelta.core.Digits;

/** A period of a chain as a person gives it: a number of blocks, or a time. */
@FunctionalInterface
public interface BlockPeriod {
  /** Describes the accepted text, for an error message. */
  String EXPECTED = "a number of blocks, or a time such as 90m, 24h or 7d";

  /** Returns the number of blocks at this block interval. A time is rounded up. */
  long blocks(long intervalMillis);

  static BlockPeriod of(long blocks) {
    return intervalMillis -> blocks;
  }

  /** Reads {@code 43200} as blocks and {@code 24h} as a time. Returns empty for other text. */
  static Optional<BlockPeriod> parse(String text) {
    if (text.matches("[0-9]{1,18}")) {
      return Optional.of(of(Digits.toLong(text)));
    }
    // The caller refuses an interval of 0 with its own message.
    return TimeInput.parse(text)
        .map(time -> intervalMillis -> Math.ceilDiv(time.toMillis(), Math.max(1, intervalMillis)));
  }
}
