package org.alphadelta.cli.genesis;

import java.util.Optional;
import org.alphadelta.core.chain.ChainParameters;
import picocli.CommandLine.Option;

/** A picocli mixin for the chain parameters in a genesis. Periods are measured in Alpha blocks. */
final class ChainParameterOptions {
  @Option(
      names = "--block-interval-ms",
      paramLabel = "MS",
      description =
          "Time to wait before proposing an empty block (default: ${DEFAULT-VALUE}). The "
              + "Delta chain waits at least one second.")
  private long blockInterval = 2_000;

  @Option(
      names = "--min-block-interval-ms",
      paramLabel = "MS",
      description =
          "Minimum time between two Alpha blocks, at most --block-interval-ms (default: 95 "
              + "percent of it). With 0, traffic can shorten every period that is counted in "
              + "blocks; use that only for tests and benchmarks.")
  private Optional<Long> minBlockInterval = Optional.empty();

  @Option(
      names = "--voting-period",
      paramLabel = "BLOCKS",
      description = "Length of an upgrade proposal's voting period (default: ${DEFAULT-VALUE}).")
  private long votingPeriod = 43_200;

  @Option(
      names = "--notice",
      paramLabel = "BLOCKS",
      description =
          "Minimum number of blocks between the end of voting on an upgrade and its "
              + "activation (default: ${DEFAULT-VALUE}). Must be at least --freeze plus the "
              + "committee size.")
  private long notice = 21_600;

  @Option(
      names = "--freeze",
      paramLabel = "BLOCKS",
      description =
          "Validators that vote Yes on an upgrade must report that they are ready at "
              + "least this many blocks before it activates (default: ${DEFAULT-VALUE}).")
  private long freeze = 3_600;

  @Option(
      names = "--horizon",
      paramLabel = "BLOCKS",
      description =
          "Maximum number of blocks between the submission of an upgrade proposal and its "
              + "activation (default: ${DEFAULT-VALUE}).")
  private long horizon = 1_296_000;

  @Option(
      names = "--resubmission-pause",
      paramLabel = "BLOCKS",
      description =
          "Number of blocks that a validator must wait after its upgrade proposal has "
              + "closed before it can submit another (default: ${DEFAULT-VALUE}).")
  private long resubmissionPause = 3_600;

  @Option(
      names = "--transfer-fee",
      paramLabel = "CREDITS",
      description = "Fee that every transfer pays (default: ${DEFAULT-VALUE}).")
  private long transferFee = 1;

  @Option(
      names = "--memo-byte-fee",
      paramLabel = "CREDITS",
      description =
          "Additional fee for each byte of a transfer's memo (default: ${DEFAULT-VALUE}).")
  private long memoByteFee = 1;

  @Option(
      names = "--new-account-fee",
      paramLabel = "CREDITS",
      description =
          "Additional fee of a transfer whose recipient has no account yet (default: "
              + "${DEFAULT-VALUE}).")
  private long newAccountFee = 100;

  @Option(
      names = "--delta-min-alpha-blocks",
      paramLabel = "BLOCKS",
      description =
          "Number of blocks that the Alpha chain must finalize before the Delta chain "
              + "produces its first block (default: ${DEFAULT-VALUE}).")
  private long deltaMinAlphaBlocks = 10;

  ChainParameters parameters() {
    return new ChainParameters(
        blockInterval,
        votingPeriod,
        notice,
        freeze,
        horizon,
        resubmissionPause,
        transferFee,
        minBlockInterval.orElse(ChainParameters.defaultMinBlockIntervalMillis(blockInterval)),
        memoByteFee,
        newAccountFee);
  }

  long deltaMinAlphaBlocks() {
    return deltaMinAlphaBlocks;
  }
}
