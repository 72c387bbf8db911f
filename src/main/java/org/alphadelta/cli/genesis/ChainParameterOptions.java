package org.alphadelta.cli.genesis;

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
      description = "Flat fee per transfer (default: ${DEFAULT-VALUE}).")
  private long transferFee = 1;

  @Option(
      names = "--delta-min-alpha-blocks",
      paramLabel = "BLOCKS",
      description =
          "Number of blocks that the Alpha chain must finalize before the Delta chain "
              + "produces its first block (default: ${DEFAULT-VALUE}).")
  private long deltaMinAlphaBlocks = 10;

  ChainParameters parameters() {
    return new ChainParameters(
        blockInterval, votingPeriod, notice, freeze, horizon, resubmissionPause, transferFee);
  }

  long deltaMinAlphaBlocks() {
    return deltaMinAlphaBlocks;
  }
}
