package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for the parameters that both genesis pairs fix; periods are in Alpha blocks. A mixin. */
final class ChainParameterFlags {
  /** Blocks that the activation height leaves between drafting a proposal and its inclusion. */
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
          "Pause before an empty block (default: 80 for each validator; without --keep, a run slows the source chains down while the validators vote).")
  private Optional<Long> blockInterval = Optional.empty();

  @Option(
      names = "--voting-period",
      paramLabel = "BLOCKS",
      description = "How long votes count (default: 15, and 2 for each validator).")
  private Optional<Long> votingPeriod = Optional.empty();

  @Option(
      names = "--notice",
      paramLabel = "BLOCKS",
      description =
          "From the end of voting to activation (default: two more than the chain requires).")
  private Optional<Long> notice = Optional.empty();

  @Option(
      names = "--freeze",
      paramLabel = "BLOCKS",
      description =
          "How long before activation readiness stops to count (default: ${DEFAULT-VALUE}).")
  private long freeze = 5;

  @Option(
      names = "--horizon",
      paramLabel = "BLOCKS",
      description = "Most time from proposal to activation (default: ${DEFAULT-VALUE}).")
  private long horizon = 1_000;

  @Option(
      names = "--delta-min-alpha-blocks",
      paramLabel = "BLOCKS",
      description = "Final Alpha blocks before Delta's first (default: ${DEFAULT-VALUE}).")
  private long deltaMinAlphaBlocks = 3;

  long deltaMinAlphaBlocks() {
    return deltaMinAlphaBlocks;
  }

  /** More validators on one machine need more time for a block. */
  long blockInterval(int validators) {
    return blockInterval.orElse(INTERVAL_MS_PER_VALIDATOR * validators);
  }

  /** A vote and its readiness may each get a block of their own, without a pause. */
  private long votingPeriod(int validators) {
    return votingPeriod.orElse(BLOCKS_TO_VERIFY + 2L * validators);
  }

  private long notice(int validators) {
    return notice.orElse(leastNotice(validators) + 2);
  }

  /** The rule of the chain. */
  private long leastNotice(int validators) {
    return freeze + validators;
  }

  /** The activation height of a proposal drafted at this Alpha height. */
  long activationHeight(long now, int validators) {
    return now + votingPeriod(validators) + notice(validators) + MARGIN;
  }

  /** Returns whether the user has chosen the block interval. */
  boolean hasBlockInterval() {
    return blockInterval.isPresent();
  }

  /**
   * Returns the options of {@code adn genesis create}. A paced chain gets the longest block
   * interval.
   */
  List<String> arguments(int validators, boolean paced) {
    return List.of(
        "--block-interval-ms", String.valueOf(paced ? MOST_INTERVAL_MS : blockInterval(validators)),
        "--voting-period", String.valueOf(votingPeriod(validators)),
        "--notice", String.valueOf(notice(validators)),
        "--freeze", String.valueOf(freeze),
        "--horizon", String.valueOf(horizon),
        "--delta-min-alpha-blocks", String.valueOf(deltaMinAlphaBlocks));
  }

  /** Contradictions, one line each; empty when the scenario can be run with these numbers. */
  List<String> impossible(int validators) {
    List<String> lines = new ArrayList<>();
    long interval = blockInterval(validators);
    long least = leastNotice(validators);
    within(lines, "--block-interval-ms", interval, LEAST_INTERVAL_MS, MOST_INTERVAL_MS);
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
