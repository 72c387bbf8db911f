package org.alphadelta.operator.founding;

import java.util.Optional;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.protocol.genesis.GenesisParameters;

/**
 * The chain parameters that somebody has named, in options or in a founding file. An empty value
 * keeps the value in force, or else the default. Intervals are in milliseconds, and fees in
 * credits.
 */
public record ParameterChoices(
    Optional<Long> blockInterval,
    Optional<Long> minBlockInterval,
    Optional<BlockPeriod> votingPeriod,
    Optional<BlockPeriod> notice,
    Optional<BlockPeriod> freeze,
    Optional<BlockPeriod> horizon,
    Optional<BlockPeriod> resubmissionPause,
    Optional<Long> transferFee,
    Optional<Long> memoByteFee,
    Optional<Long> newAccountFee,
    Optional<Integer> maxBlockBytes,
    Optional<Integer> rulesVersion,
    Optional<BlockPeriod> deltaMinAlphaBlocks) {
  private static final long DELTA_MIN_ALPHA_BLOCKS = 10;
  private static final long BLOCK_INTERVAL = 2_000;
  private static final long VOTING_PERIOD = 43_200;
  private static final long NOTICE = 21_600;
  private static final long FREEZE = 3_600;
  private static final long HORIZON = 1_296_000;
  private static final long RESUBMISSION_PAUSE = 3_600;
  private static final long TRANSFER_FEE = 1;
  private static final long MEMO_BYTE_FEE = 1;
  private static final long NEW_ACCOUNT_FEE = 100;
  private static final ChainParameters DEFAULTS =
      new ChainParameters(
          BLOCK_INTERVAL,
          VOTING_PERIOD,
          NOTICE,
          FREEZE,
          HORIZON,
          RESUBMISSION_PAUSE,
          TRANSFER_FEE,
          ChainParameters.defaultMinBlockIntervalMillis(BLOCK_INTERVAL),
          MEMO_BYTE_FEE,
          NEW_ACCOUNT_FEE);

  static final ParameterChoices NONE =
      new ParameterChoices(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /** Reads the choices of a founding file. */
  static ParameterChoices of(FoundingLines lines) {
    return new ParameterChoices(
        lines.parseMillis("block-interval"),
        lines.parseMillis("min-block-interval"),
        lines.parsePeriod("voting-period"),
        lines.parsePeriod("notice"),
        lines.parsePeriod("freeze"),
        lines.parsePeriod("horizon"),
        lines.parsePeriod("resubmission-pause"),
        lines.parseCredits("transfer-fee"),
        lines.parseCredits("memo-byte-fee"),
        lines.parseCredits("new-account-fee"),
        lines.parseInt("max-block-bytes"),
        lines.parseInt("rules-version"),
        lines.parseValue(
            "delta-min-alpha-blocks", BlockPeriod::parseBlocks, "a number of blocks or a time"));
  }

  /**
   * Returns the parameters in force, or else the defaults, as these choices change them.
   *
   * @throws IllegalArgumentException if the values do not fit together
   */
  public ChainParameters applyTo(Optional<ChainParameters> inForce) {
    ChainParameters base = inForce.orElse(DEFAULTS);
    long interval = blockInterval.orElse(base.blockIntervalMillis());
    return new ChainParameters(
        interval,
        toBlocks(votingPeriod, interval).orElse(base.votingPeriod()),
        toBlocks(notice, interval).orElse(base.notice()),
        toBlocks(freeze, interval).orElse(base.freeze()),
        toBlocks(horizon, interval).orElse(base.horizon()),
        toBlocks(resubmissionPause, interval).orElse(base.resubmissionPause()),
        transferFee.orElse(base.transferFee()),
        minBlockInterval.orElse(minBlockIntervalFor(interval, base)),
        memoByteFee.orElse(base.memoByteFee()),
        newAccountFee.orElse(base.newAccountFee()),
        rulesVersion.orElse(inForce.isPresent() ? base.rulesVersion() : RulesVersion.newest()),
        maxBlockBytes.orElse(base.maxBlockBytes()));
  }

  private static Optional<Long> toBlocks(Optional<BlockPeriod> given, long interval) {
    return given.map(period -> period.toBlocks(interval));
  }

  /** A minimum that is the default share of the block interval keeps that share. */
  private static long minBlockIntervalFor(long interval, ChainParameters base) {
    return base.minBlockIntervalMillis()
            == ChainParameters.defaultMinBlockIntervalMillis(base.blockIntervalMillis())
        ? ChainParameters.defaultMinBlockIntervalMillis(interval)
        : base.minBlockIntervalMillis();
  }

  /**
   * Returns how many Alpha blocks precede Delta's first: as chosen, as in the source, or the
   * default.
   */
  public long resolveDeltaMinAlphaBlocks(
      Optional<GenesisParameters> source, ChainParameters chain) {
    return toBlocks(deltaMinAlphaBlocks, chain.blockIntervalMillis())
        .or(() -> source.map(GenesisParameters::deltaMinAlphaBlocks))
        .orElse(DELTA_MIN_ALPHA_BLOCKS);
  }
}
