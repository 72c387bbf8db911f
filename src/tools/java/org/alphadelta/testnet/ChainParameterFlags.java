package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.cli.BlockPeriod;
import org.alphadelta.core.chain.ChainParameters;
import picocli.CommandLine.Option;

/**
 * Command-line options for the chain parameters of a test network, which apply both before and
 * after the upgrade. Periods are counted in Alpha blocks.
 */
final class ChainParameterFlags {

  private static final long MIN_INTERVAL_MS = 50;
  private static final long MAX_INTERVAL_MS = 10_000;

  private static final long MIN_VOTING = 10;
  private static final long BLOCKS_TO_VERIFY = 30;
  private static final long MAX_BLOCKS = 10_000;

  @Option(
      names = "--block-interval-ms",
      paramLabel = "MS",
      description =
          "Time to wait before an empty block (default: 1000). Transfers make blocks sooner.")
  private Optional<Long> blockInterval = Optional.empty();

  @Option(
      names = "--min-block-interval-ms",
      paramLabel = "MS",
      description =
          "Minimum time between two Alpha blocks (default: 100, or 95 percent of a given block interval).")
  private Optional<Long> minBlockInterval = Optional.empty();

  @Option(
      names = "--voting-period",
      paramLabel = "PERIOD",
      description = "Length of the voting period (default: 30 blocks, plus 4 per validator).")
  private Optional<BlockPeriod> votingPeriod = Optional.empty();

  @Option(
      names = "--notice",
      paramLabel = "PERIOD",
      description =
          "Minimum period from the end of voting on an upgrade to its "
              + "activation (default: 2 blocks more than the chain requires).")
  private Optional<BlockPeriod> notice = Optional.empty();

  @Option(
      names = "--freeze",
      paramLabel = "PERIOD",
      description =
          "Validators that vote Yes on an upgrade must report that they are ready at "
              + "least this long before it activates (default: 5 blocks).")
  private BlockPeriod freeze = BlockPeriod.of(5);

  @Option(
      names = "--horizon",
      paramLabel = "PERIOD",
      description =
          "Maximum period from the submission of an upgrade proposal to its "
              + "activation (default: 1000 blocks).")
  private BlockPeriod horizon = BlockPeriod.of(1_000);

  @Option(
      names = "--delta-min-alpha-blocks",
      converter = BlockPeriod.InBlocks.class,
      paramLabel = "PERIOD",
      description =
          "Period for which the Alpha chain must run before the Delta chain "
              + "produces its first block (default: 3 blocks).")
  private BlockPeriod deltaMinAlphaBlocks = BlockPeriod.of(3);

  /** A validator's vote and its readiness report take a block and about a second each. */
  private long votingPeriod(int validators) {
    return votingPeriod.map(this::blocks).orElse(BLOCKS_TO_VERIFY + 4L * validators);
  }

  private long intervalMillis() {
    return blockInterval.orElse(Defaults.blockInterval(true).toMillis());
  }

  private long blocks(BlockPeriod period) {
    return period.blocks(intervalMillis());
  }

  boolean hasNotice() {
    return notice.isPresent();
  }

  /** Returns these options as keys of a scenario's {@code network}. */
  Map<String, Object> network(int validators) {
    Map<String, Object> keys = new HashMap<>();
    keys.put("parameters.voting-period", votingPeriod(validators));
    keys.put("parameters.notice", notice(validators));
    keys.put("parameters.freeze", blocks(freeze));
    keys.put("parameters.horizon", blocks(horizon));
    keys.put("delta-starts-at", blocks(deltaMinAlphaBlocks));
    blockInterval.ifPresent(millis -> keys.put("block-interval", millis + "ms"));
    minBlockInterval
        .or(() -> blockInterval.map(ChainParameters::defaultMinBlockIntervalMillis))
        .ifPresent(millis -> keys.put("min-block-interval", millis + "ms"));
    return keys;
  }

  private long notice(int validators) {
    return notice.map(this::blocks).orElse(leastNotice(validators) + 2);
  }

  /**
   * Returns the minimum number of blocks that the chain requires between the end of voting and the
   * activation height.
   */
  private long leastNotice(int validators) {
    return blocks(freeze) + validators;
  }

  /** Returns one error line for each option that is out of range. */
  List<String> impossible(int validators, long spareBlocks) {
    List<String> lines = new ArrayList<>();
    long interval = intervalMillis();
    long least = leastNotice(validators);
    within(lines, "--block-interval-ms", interval, MIN_INTERVAL_MS, MAX_INTERVAL_MS);
    minBlockInterval.ifPresent(ms -> within(lines, "--min-block-interval-ms", ms, 0, interval));
    within(lines, "--voting-period", votingPeriod(validators), MIN_VOTING, MAX_BLOCKS);
    within(lines, "--freeze", blocks(freeze), 1, MAX_BLOCKS);
    within(lines, "--delta-min-alpha-blocks", blocks(deltaMinAlphaBlocks), 1, MAX_BLOCKS);
    within(lines, "--notice", notice(validators), least, MAX_BLOCKS);
    long activation = votingPeriod(validators) + notice(validators) + spareBlocks;
    within(lines, "--horizon", blocks(horizon), activation, Long.MAX_VALUE);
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
