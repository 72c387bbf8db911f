package org.alphadelta.cli;

import static com.google.common.base.Strings.lenientFormat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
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

  private ShortPeriods() {}

  /**
   * Returns a warning if the voting period or the notice can pass in less than an hour, or if
   * blocks are more than a minute apart, so that a period has hardly a block for the votes.
   *
   * @param before the parameters in force, or empty for a new network. A period that becomes no
   *     shorter gets no warning, so that test networks can keep theirs.
   */
  public static Optional<String> warning(Optional<ChainParameters> before, ChainParameters after) {
    long interval = after.blockIntervalMillis();
    if (interval > SLOWEST_BLOCKS.toMillis()
        && before.filter(old -> old.blockIntervalMillis() >= interval).isEmpty()) {
      return Optional.of(
          "The block interval is "
              + Quantities.time(interval / 1000.0)
              + ". Every transfer and every vote may wait that long, also the vote on a repair.");
    }
    return describe(ChainParameters::votingPeriod, before, after)
        .map(
            length ->
                "The voting period is "
                    + length
                    + ". People may be unable to vote in time, and a repair needs a vote too.")
        .or(
            () ->
                describe(ChainParameters::notice, before, after)
                    .map(
                        length ->
                            "The notice is "
                                + length
                                + ". People may be unable to react before a decision takes effect."));
  }

  private static Optional<String> describe(
      ToLongFunction<ChainParameters> period,
      Optional<ChainParameters> before,
      ChainParameters after) {
    ToDoubleFunction<ChainParameters> idle =
        chain -> period.applyAsLong(chain) / 1000.0 * chain.blockIntervalMillis();
    ToDoubleFunction<ChainParameters> busy =
        chain -> period.applyAsLong(chain) / 1000.0 * chain.minBlockIntervalMillis();
    boolean shrinks =
        Stream.of(idle, busy)
            .anyMatch(
                seconds ->
                    before
                        .filter(old -> seconds.applyAsDouble(old) <= seconds.applyAsDouble(after))
                        .isEmpty());
    if (!shrinks || busy.applyAsDouble(after) >= LEAST.toSeconds()) {
      return Optional.empty();
    }
    String length = Quantities.blocks(period.applyAsLong(after), after.blockIntervalMillis());
    return Optional.of(
        idle.applyAsDouble(after) < LEAST.toSeconds()
            ? length
            : lenientFormat(
                "%s, but traffic can shorten it to %s",
                length, Quantities.time(busy.applyAsDouble(after))));
  }
}
