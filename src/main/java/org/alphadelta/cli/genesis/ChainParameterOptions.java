package org.alphadelta.cli.genesis;

import java.util.Optional;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.operator.founding.BlockPeriod;
import org.alphadelta.operator.founding.ParameterChoices;
import org.alphadelta.protocol.genesis.GenesisParameters;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for the chain parameters in a genesis or a vote. Periods are measured in Alpha
 * blocks.
 */
public class ChainParameterOptions {
  /**
   * States the defaults of {@link ParameterChoices} for {@code --help}. A vote and an upgrade start
   * from the values in force instead.
   */
  static final String DEFAULTS_HELP =
      "With --from, a parameter that you do not name stays as it is. Otherwise the defaults are: a block interval of 2000 ms; in blocks, a voting period of 43200, a notice of 21600, a freeze and a resubmission pause of 3600, a horizon of 1296000, and 10 before Delta starts; fees of 1 for a transfer, 1 for a memo byte and 100 for a new account; the largest blocks, and the newest rules.";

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

  /**
   * Returns the parameters in force, or else the defaults, as the options change them.
   *
   * @throws IllegalArgumentException if the values do not fit together
   */
  public final ChainParameters applyTo(Optional<ChainParameters> inForce) {
    return toChoices(Optional.empty()).applyTo(inForce);
  }

  final ParameterChoices toChoices(Optional<BlockPeriod> deltaMinAlphaBlocks) {
    return new ParameterChoices(
        blockInterval,
        minBlockInterval,
        votingPeriod,
        notice,
        freeze,
        horizon,
        resubmissionPause,
        transferFee,
        memoByteFee,
        newAccountFee,
        maxBlockBytes,
        rulesVersion,
        deltaMinAlphaBlocks);
  }

  /** Adds the value that only a genesis can set. */
  static final class ForGenesis extends ChainParameterOptions {
    @Option(
        names = "--delta-min-alpha-blocks",
        converter = TimeInput.InBlocks.class,
        paramLabel = "PERIOD",
        description = "Period for which Alpha must run before Delta produces its first block.")
    private Optional<BlockPeriod> deltaMinAlphaBlocks = Optional.empty();

    long deltaMinAlphaBlocks(Optional<GenesisParameters> source, ChainParameters chain) {
      return toChoices(deltaMinAlphaBlocks).resolveDeltaMinAlphaBlocks(source, chain);
    }
  }
}
