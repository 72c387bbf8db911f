package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainParameters;
import picocli.CommandLine.Option;

/**
 * Command-line options for the chain parameters of a test network, which apply both before and
 * after the upgrade. Periods are counted in Alpha blocks.
 */
final class ChainParameterFlags {
  /**
   * The number of blocks that is added when the test computes an upgrade's activation height. It
   * allows for the blocks that pass until the upgrade proposal is included in a block.
   */
  static final long MARGIN = 16;

  private static final long LEAST_INTERVAL_MS = 50;
  private static final long MOST_INTERVAL_MS = 10_000;
  private static final long INTERVAL_MS_PER_VALIDATOR = 80;
  private static final long LEAST_VOTING = 10;
  private static final long BLOCKS_TO_VERIFY = 15;
  private static final long MOST_BLOCKS = 10_000;

  @Option(
      names = "--block-interval-ms",
      paramLabel = "MS",
      description =
          "Time to wait before an empty block (default: 80 per validator). If neither "
              + "this option nor --keep is given, the chains slow down while the validators "
              + "vote on the upgrade.")
  private Optional<Long> blockInterval = Optional.empty();

  @Option(
      names = "--min-block-interval-ms",
      paramLabel = "MS",
      description =
          "Minimum time between two Alpha blocks (default: 95 percent of the block interval, or 20 per validator "
              + "if the chains slow down while the validators vote).")
  private Optional<Long> minBlockInterval = Optional.empty();

  @Option(
      names = "--voting-period",
      paramLabel = "BLOCKS",
      description = "Length of the voting period (default: 15, plus 2 per validator).")
  private Optional<Long> votingPeriod = Optional.empty();

  @Option(
      names = "--notice",
      paramLabel = "BLOCKS",
      description =
          "Minimum number of blocks from the end of voting on an upgrade to its "
              + "activation (default: 2 more than the chain requires).")
  private Optional<Long> notice = Optional.empty();

  @Option(
      names = "--freeze",
      paramLabel = "BLOCKS",
      description =
          "Validators that vote Yes on an upgrade must report that they are ready at "
              + "least this many blocks before it activates (default: ${DEFAULT-VALUE}).")
  private long freeze = 5;

  @Option(
      names = "--horizon",
      paramLabel = "BLOCKS",
      description =
          "Maximum number of blocks from the submission of an upgrade proposal to its "
              + "activation (default: ${DEFAULT-VALUE}).")
  private long horizon = 1_000;

  @Option(
      names = "--delta-min-alpha-blocks",
      paramLabel = "BLOCKS",
      description =
          "Number of blocks that the Alpha chain must finalize before the Delta chain "
              + "produces its first block (default: ${DEFAULT-VALUE}).")
  private long deltaMinAlphaBlocks = 3;

  long deltaMinAlphaBlocks() {
    return deltaMinAlphaBlocks;
  }

  /**
   * Returns the block interval in milliseconds. The default grows with the number of validators,
   * because they all run on this machine.
   */
  long blockInterval(int validators) {
    return blockInterval.orElse(INTERVAL_MS_PER_VALIDATOR * validators);
  }

  /**
   * Returns the voting period in blocks. The default allows two blocks per validator, because its
   * vote and its readiness report may each need a separate block.
   */
  private long votingPeriod(int validators) {
    return votingPeriod.orElse(BLOCKS_TO_VERIFY + 2L * validators);
  }

  private long notice(int validators) {
    return notice.orElse(leastNotice(validators) + 2);
  }

  /**
   * Returns the minimum number of blocks that the chain requires between the end of voting and the
   * activation height.
   */
  private long leastNotice(int validators) {
    return freeze + validators;
  }

  /**
   * Returns the activation height to put in an upgrade proposal that is drafted at Alpha height
   * {@code now}.
   */
  long activationHeight(long now, int validators) {
    return now + votingPeriod(validators) + notice(validators) + MARGIN;
  }

  /** Returns whether the user has chosen the block interval. */
  boolean hasBlockInterval() {
    return blockInterval.isPresent();
  }

  /**
   * Returns the chain parameters as options for {@code adn genesis create}. If {@code paced} is
   * set, the test triggers each block itself by sending a transfer. The block interval is then set
   * to its maximum, so that few blocks appear otherwise. The default minimum is then a quarter of
   * the time between those transfers, which does not slow the test.
   */
  List<String> arguments(int validators, boolean paced) {
    List<String> periods =
        List.of(
            "--voting-period", String.valueOf(votingPeriod(validators)),
            "--notice", String.valueOf(notice(validators)),
            "--freeze", String.valueOf(freeze),
            "--horizon", String.valueOf(horizon),
            "--delta-min-alpha-blocks", String.valueOf(deltaMinAlphaBlocks));
    return Stream.concat(intervals(validators, paced).stream(), periods.stream()).toList();
  }

  /** Returns those of the {@link #arguments} that depend on {@code paced}. */
  List<String> intervals(int validators, boolean paced) {
    long minimum =
        paced
            ? blockInterval(validators) / 4
            : ChainParameters.defaultMinBlockIntervalMillis(blockInterval(validators));
    return List.of(
        "--block-interval-ms", String.valueOf(paced ? MOST_INTERVAL_MS : blockInterval(validators)),
        "--min-block-interval-ms", String.valueOf(minBlockInterval.orElse(minimum)));
  }

  /** Returns one error line for each option that is out of range. */
  List<String> impossible(int validators) {
    List<String> lines = new ArrayList<>();
    long interval = blockInterval(validators);
    long least = leastNotice(validators);
    within(lines, "--block-interval-ms", interval, LEAST_INTERVAL_MS, MOST_INTERVAL_MS);
    minBlockInterval.ifPresent(ms -> within(lines, "--min-block-interval-ms", ms, 0, interval));
    within(lines, "--voting-period", votingPeriod(validators), LEAST_VOTING, MOST_BLOCKS);
    within(lines, "--freeze", freeze, 1, MOST_BLOCKS);
    within(lines, "--delta-min-alpha-blocks", deltaMinAlphaBlocks, 0, MOST_BLOCKS);
    within(lines, "--notice", notice(validators), least, MOST_BLOCKS);
    within(lines, "--horizon", horizon, activationHeight(0, validators), Long.MAX_VALUE);
    return lines;
  }

  private static void within(List<String> lines, String what, long found, long least, long most) {
    if (found < least || found > most) {
      String expected =
          most == Long.MAX_VALUE ? "at least " + least : "a number from " + least + " to " + most;
      lines.add(what + ": found " + found + ", expected " + expected);
    }
  }
}
