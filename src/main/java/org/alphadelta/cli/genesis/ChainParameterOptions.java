package org.alphadelta.cli.genesis;

import java.util.Optional;
import org.alphadelta.cli.BlockPeriod;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.genesis.GenesisParameters;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for the chain parameters in a genesis or a vote. Periods are measured in Alpha
 * blocks.
 */
public class ChainParameterOptions {
  /**
   * States {@link #DEFAULTS} for {@code --help}. A vote and an upgrade start from the values in
   * force instead.
   */
  static final String DEFAULTS_HELP =
      "With --from, a parameter that you do not name stays as it is. Otherwise the defaults are: a block interval of 2000 ms; in blocks, a voting period of 43200, a notice of 21600, a freeze and a resubmission pause of 3600, a horizon of 1296000, and 10 before Delta starts; fees of 1 for a transfer, 1 for a memo byte and 100 for a new account; the largest blocks, and the newest rules.";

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

  @Option(
      names = "--block-interval-ms",
      paramLabel = "MS",
      description =
          "Time to wait before proposing an empty block. Delta waits at least one second.")
  private Optional<Long> blockInterval = Optional.empty();

  @Option(
      names = "--min-block-interval-ms",
      paramLabel = "MS",
      description =
          "Minimum time between two Alpha blocks. It is 95 percent of the block interval, unless it has been set. With 0, traffic can shorten every period, so use that only for tests.")
  private Optional<Long> minBlockInterval = Optional.empty();

  @Option(
      names = "--voting-period",
      paramLabel = "PERIOD",
      description = "Length of a proposal's voting period.")
  private Optional<BlockPeriod> votingPeriod = Optional.empty();

  @Option(
      names = "--notice",
      paramLabel = "PERIOD",
      description =
          "Minimum period between a vote on an upgrade or on parameters and its effect. Must be at least --freeze plus the committee size.")
  private Optional<BlockPeriod> notice = Optional.empty();

  @Option(
      names = "--freeze",
      paramLabel = "PERIOD",
      description =
          "Yes voters must report that they are ready this long before an upgrade activates.")
  private Optional<BlockPeriod> freeze = Optional.empty();

  @Option(
      names = "--horizon",
      paramLabel = "PERIOD",
      description = "Maximum period between the submission of an upgrade and its activation.")
  private Optional<BlockPeriod> horizon = Optional.empty();

  @Option(
      names = "--resubmission-pause",
      paramLabel = "PERIOD",
      description = "Period that a proposer must wait after its upgrade proposal has closed.")
  private Optional<BlockPeriod> resubmissionPause = Optional.empty();

  @Option(
      names = "--transfer-fee",
      paramLabel = "CREDITS",
      description = "Fee that every transfer pays.")
  private Optional<Long> transferFee = Optional.empty();

  @Option(
      names = "--memo-byte-fee",
      paramLabel = "CREDITS",
      description = "Additional fee for each byte of a transfer's memo.")
  private Optional<Long> memoByteFee = Optional.empty();

  @Option(
      names = "--new-account-fee",
      paramLabel = "CREDITS",
      description = "Additional fee of a transfer whose recipient has no account yet.")
  private Optional<Long> newAccountFee = Optional.empty();

  @Option(
      names = "--max-block-bytes",
      paramLabel = "BYTES",
      description =
          "Maximum size of the transactions in one block, from "
              + ChainParameters.MIN_BLOCK_BYTES
              + " to "
              + ChainParameters.MAX_BLOCK_BYTES
              + ".")
  private Optional<Integer> maxBlockBytes = Optional.empty();

  @Option(names = "--rules-version", paramLabel = "N", description = "Version of the rules.")
  private Optional<Integer> rulesVersion = Optional.empty();

  /** Reads the same parameters from a founding file. */
  static ForGenesis of(FoundingLines lines) {
    ForGenesis all = new ForGenesis();
    ChainParameterOptions given = all;
    given.blockInterval = lines.millis("block-interval");
    given.minBlockInterval = lines.millis("min-block-interval");
    given.votingPeriod = lines.period("voting-period");
    given.notice = lines.period("notice");
    given.freeze = lines.period("freeze");
    given.horizon = lines.period("horizon");
    given.resubmissionPause = lines.period("resubmission-pause");
    all.deltaMinAlphaBlocks =
        lines.value(
            "delta-min-alpha-blocks", BlockPeriod::parseBlocks, "a number of blocks or a time");
    given.transferFee = lines.credits("transfer-fee");
    given.memoByteFee = lines.credits("memo-byte-fee");
    given.newAccountFee = lines.credits("new-account-fee");
    given.maxBlockBytes = lines.number("max-block-bytes");
    given.rulesVersion = lines.number("rules-version");
    return all;
  }

  /**
   * Returns the parameters in force, or else the defaults, as the options change them.
   *
   * @throws IllegalArgumentException if the values do not fit together
   */
  public final ChainParameters parameters(Optional<ChainParameters> inForce) {
    ChainParameters base = inForce.orElse(DEFAULTS);
    long interval = blockInterval.orElse(base.blockIntervalMillis());
    return new ChainParameters(
        interval,
        blocks(votingPeriod, interval).orElse(base.votingPeriod()),
        blocks(notice, interval).orElse(base.notice()),
        blocks(freeze, interval).orElse(base.freeze()),
        blocks(horizon, interval).orElse(base.horizon()),
        blocks(resubmissionPause, interval).orElse(base.resubmissionPause()),
        transferFee.orElse(base.transferFee()),
        minBlockInterval.orElse(minimumFor(interval, base)),
        memoByteFee.orElse(base.memoByteFee()),
        newAccountFee.orElse(base.newAccountFee()),
        rulesVersion.orElse(inForce.isPresent() ? base.rulesVersion() : RulesVersion.newest()),
        maxBlockBytes.orElse(base.maxBlockBytes()));
  }

  private static Optional<Long> blocks(Optional<BlockPeriod> given, long interval) {
    return given.map(period -> period.blocks(interval));
  }

  /** A minimum that is the default share of the block interval keeps that share. */
  private static long minimumFor(long interval, ChainParameters base) {
    return base.minBlockIntervalMillis()
            == ChainParameters.defaultMinBlockIntervalMillis(base.blockIntervalMillis())
        ? ChainParameters.defaultMinBlockIntervalMillis(interval)
        : base.minBlockIntervalMillis();
  }

  /** Adds the value that only a genesis can set. */
  static final class ForGenesis extends ChainParameterOptions {
    @Option(
        names = "--delta-min-alpha-blocks",
        converter = BlockPeriod.InBlocks.class,
        paramLabel = "PERIOD",
        description = "Period for which Alpha must run before Delta produces its first block.")
    private Optional<BlockPeriod> deltaMinAlphaBlocks = Optional.empty();

    long deltaMinAlphaBlocks(Optional<GenesisParameters> source, ChainParameters chain) {
      return blocks(deltaMinAlphaBlocks, chain.blockIntervalMillis())
          .or(() -> source.map(GenesisParameters::deltaMinAlphaBlocks))
          .orElse(DELTA_MIN_ALPHA_BLOCKS);
    }
  }
}
