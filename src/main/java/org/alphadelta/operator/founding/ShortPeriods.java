package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainParameters;

/**
 * Finds the periods of governance that are too short for people. Such a slip may be final, because
 * its repair needs a vote.
 */
public final class ShortPeriods {
  /** An hour, less the 10 % by which traffic may shorten any period. */
  private static final Duration LEAST = Duration.ofMinutes(54);

  private static final Duration SLOWEST_BLOCKS = Duration.ofMinutes(1);

  private static final Duration LONGEST_NOTICE = Duration.ofDays(30);

  private ShortPeriods() {}

  /**
   * Returns a warning if the voting period or the notice can pass in less than an hour. Also warns
   * of the opposite slips: blocks that are more than a minute apart, and a notice of more than 30
   * days.
   *
   * @param before the parameters in force, or empty for a new network. A period that becomes no
   *     shorter gets no warning, so that test networks can keep theirs.
   */
  public static Optional<String> findWarning(
      Optional<ChainParameters> before, ChainParameters after) {
    long interval = after.blockIntervalMillis();
    if (interval > SLOWEST_BLOCKS.toMillis()
        && before.filter(old -> old.blockIntervalMillis() >= interval).isEmpty()) {
      return Optional.of(
          "The block interval is "
              + Durations.formatRounded(interval / 1000.0)
              + ". Every transfer and every vote may wait that long, also the vote on a repair.");
    }
    double notice = toSeconds(after.notice(), after);
    if (notice > LONGEST_NOTICE.toSeconds()
        && before.filter(old -> toSeconds(old.notice(), old) >= notice).isEmpty()) {
      return Optional.of(
          "The notice is "
              + Quantities.formatBlocksWithDuration(after.notice(), interval)
              + ". Every change of parameters waits that long, also a repair.");
    }
    return describeIfTooShort(ChainParameters::votingPeriod, before, after)
        .map(
            length ->
                "The voting period is "
                    + length
                    + ". People may be unable to vote in time, and a repair needs a vote too.")
        .or(
            () ->
                describeIfTooShort(ChainParameters::notice, before, after)
                    .map(
                        length ->
                            "The notice is "
                                + length
                                + ". People may be unable to react before a decision takes effect."));
  }

  private static double toSeconds(long blocks, ChainParameters chain) {
    return blocks / 1000.0 * chain.blockIntervalMillis();
  }

  private static Optional<String> describeIfTooShort(
      ToLongFunction<ChainParameters> period,
      Optional<ChainParameters> before,
      ChainParameters after) {
    ToDoubleFunction<ChainParameters> idle = chain -> toSeconds(period.applyAsLong(chain), chain);
    ToDoubleFunction<ChainParameters> busy =
        chain -> period.applyAsLong(chain) / 1000.0 * chain.minBlockIntervalMillis();
    boolean shrinks =
        Stream.of(idle, busy)
            .anyMatch(
                length ->
                    before
                        .filter(old -> length.applyAsDouble(old) <= length.applyAsDouble(after))
                        .isEmpty());
    if (!shrinks || busy.applyAsDouble(after) >= LEAST.toSeconds()) {
      return Optional.empty();
    }
    String text =
        Quantities.formatBlocksWithDuration(period.applyAsLong(after), after.blockIntervalMillis());
    return Optional.of(
        idle.applyAsDouble(after) < LEAST.toSeconds()
            ? text
            : lenientFormat(
                "%s, but traffic can shorten it to %s",
                text, Durations.formatRounded(busy.applyAsDouble(after))));
  }
}
