package org.alphadelta.protocol.governance;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainParameters;

/**
 * The ranges within which a vote may set parameters, so that a later vote can always repair it. A
 * genesis may have a value outside its range. Such a value may stay, or move towards the range.
 * {@link ChainParameters} itself limits the size of a block.
 */
public final class ParameterBounds {
  private static final long MIN_INTERVAL_MILLIS = 100;
  private static final long MAX_INTERVAL_MILLIS = 60_000;

  /** Traffic shortens a period to this share of its time, and no further. */
  private static final long MIN_INTERVAL_PERCENT = 90;

  /** More than the dishonest proposers that can follow each other in the largest committee. */
  private static final long MIN_PERIOD_BLOCKS = 100;

  /** Limits the real length of a period if the validators cannot keep a short interval. */
  private static final long MAX_PERIOD_BLOCKS = 2_000_000;

  private static final long MIN_PERIOD_SECONDS = Duration.ofHours(1).toSeconds();
  private static final long MAX_PERIOD_SECONDS = Duration.ofDays(30).toSeconds();
  private static final long MAX_HORIZON_SECONDS = Duration.ofDays(365).toSeconds();

  /** One vote may raise a fee by this factor, or to {@link #SMALL_FEE} credits. */
  private static final long MAX_FEE_FACTOR = 100;

  private static final long SMALL_FEE = 1_000;

  private final ChainParameters before;
  private final ChainParameters after;

  private ParameterBounds(ChainParameters before, ChainParameters after) {
    this.before = before;
    this.after = after;
  }

  /**
   * Returns why a committee with this many members cannot replace {@code before} with {@code
   * after}: {@code same-parameters} or {@code parameter-out-of-bounds}.
   */
  public static Optional<Rejection> check(
      ChainParameters before, ChainParameters after, int members) {
    return before.equals(after)
        ? Optional.of(
            Rejection.of(
                "same-parameters",
                "These parameters are already in force. Change at least one value."))
        : new ParameterBounds(before, after).check(members);
  }

  private Optional<Rejection> check(int members) {
    return Stream.of(
            checkRange(
                "version of the rules",
                "",
                ChainParameters::rulesVersion,
                before.rulesVersion(),
                Long.MAX_VALUE),
            checkRange(
                "block interval",
                " ms",
                ChainParameters::blockIntervalMillis,
                MIN_INTERVAL_MILLIS,
                MAX_INTERVAL_MILLIS),
            checkRange(
                "minimum block interval",
                " % of the block interval",
                ParameterBounds::minIntervalAsPercentOfInterval,
                MIN_INTERVAL_PERCENT,
                100),
            checkPeriod("voting period", ChainParameters::votingPeriod),
            checkPeriod("notice", ChainParameters::notice),
            checkPeriod("resubmission pause", ChainParameters::resubmissionPause),
            checkDuration("horizon", ChainParameters::horizon, 0, MAX_HORIZON_SECONDS),
            checkRange(
                "notice before the freeze",
                " blocks",
                one -> one.notice() - one.freeze(),
                members,
                Long.MAX_VALUE),
            checkFee("transfer fee", ChainParameters::transferFee, 1),
            checkFee("fee per memo byte", ChainParameters::memoByteFee, 0),
            checkFee("fee for a new account", ChainParameters::newAccountFee, 1))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static long minIntervalAsPercentOfInterval(ChainParameters one) {
    return LongMath.saturatedMultiply(100, one.minBlockIntervalMillis())
        / one.blockIntervalMillis();
  }

  /** Traffic shortens the periods of a chain with a low minimum interval, so a vote must not. */
  private Optional<Rejection> checkPeriod(String name, ToLongFunction<ChainParameters> blocks) {
    boolean isPaced = minIntervalAsPercentOfInterval(after) >= MIN_INTERVAL_PERCENT;
    return checkRange(
            name,
            " blocks",
            blocks,
            isPaced ? MIN_PERIOD_BLOCKS : Long.MAX_VALUE,
            MAX_PERIOD_BLOCKS)
        .or(
            () ->
                checkDuration(
                    name,
                    blocks,
                    isPaced ? MIN_PERIOD_SECONDS : Long.MAX_VALUE,
                    MAX_PERIOD_SECONDS));
  }

  private Optional<Rejection> checkDuration(
      String name, ToLongFunction<ChainParameters> blocks, long leastSeconds, long mostSeconds) {
    return checkRange(
        name,
        " s at the block interval",
        one ->
            LongMath.saturatedMultiply(blocks.applyAsLong(one), one.blockIntervalMillis()) / 1_000,
        leastSeconds,
        mostSeconds);
  }

  private Optional<Rejection> checkFee(
      String name, ToLongFunction<ChainParameters> credits, long least) {
    long raised = LongMath.saturatedMultiply(MAX_FEE_FACTOR, credits.applyAsLong(before));
    return checkRange(name, " credits", credits, least, Math.max(SMALL_FEE, raised));
  }

  private Optional<Rejection> checkRange(
      String name, String unit, ToLongFunction<ChainParameters> value, long least, long most) {
    long now = value.applyAsLong(before);
    long next = value.applyAsLong(after);
    long allowed = Math.clamp(next, Math.min(least, now), Math.max(most, now));
    return next == allowed
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                "parameter-out-of-bounds",
                lenientFormat(
                    "The %s would be %s%s, but this vote can set %s %s. See docs/reference/governance.md for the bounds.",
                    name, next, unit, next < allowed ? "no less than" : "no more than", allowed)));
  }
}
