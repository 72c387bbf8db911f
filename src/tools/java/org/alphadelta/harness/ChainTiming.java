package org.alphadelta.harness;

import java.util.List;
import org.alphadelta.core.chain.NetworkId;

/**
 * The block interval and the upgrade voting period of a test chain. Choose them so that voting
 * stays open long enough for all votes, even on a busy machine.
 *
 * @param votingPeriod the length of the voting period in Alpha blocks
 */
public record ChainTiming(long blockIntervalMillis, long votingPeriod) {
  /**
   * The number of blocks that a test network's Alpha chain must have before Delta starts and before
   * upgrade proposals are accepted.
   */
  public static final int DELTA_GATE = 3;

  /**
   * The timing of a chain that creates a block only when a transaction is waiting, because its
   * block interval is a day. A test uses a {@link BlockTrigger} to advance the chain to the height
   * that it needs.
   *
   * <p>If a block proposer is down, the other validators also wait a day for its block. The voting
   * period has enough blocks for four validators to send two transactions each: a vote on an
   * upgrade, and a report that they are ready for it. A few blocks remain for other transactions.
   */
  public static final ChainTiming ON_DEMAND = new ChainTiming(86_400_000, 12);

  /**
   * The number of blocks between the end of voting on an upgrade and its activation height. This is
   * the smallest value that the chain allows. It consists of one block for each of four validators,
   * plus the last two blocks before activation, in which validators can no longer report that they
   * are ready.
   */
  private static final int NOTICE = 6;

  /**
   * Returns the timing of a chain that produces blocks without waiting for transactions. Its voting
   * period outlasts any test.
   */
  public static ChainTiming running(long blockIntervalMillis) {
    return new ChainTiming(blockIntervalMillis, 100_000);
  }

  /**
   * Returns the {@code adn genesis create} options for this timing, including the account that the
   * {@link BlockTrigger} needs. There is no minimum block interval, so that a transfer makes a
   * block at once.
   */
  public List<String> options(NetworkId network) {
    return options("--account", BlockTrigger.fundingArgument(network));
  }

  /**
   * Returns the {@code adn genesis create} options for target chains with this timing that inherit
   * their accounts, the {@link BlockTrigger}'s among them, from the source chains.
   */
  public List<String> inheritingOptions() {
    return options("--inherit-accounts");
  }

  private List<String> options(String... accounts) {
    return Terminal.words(
        "%s --voting-period %s --notice %s --freeze 2blocks --horizon 1000000blocks --resubmission-pause 0 %s",
        LiveNetwork.withoutPause(blockIntervalMillis),
        votingPeriod + "blocks",
        NOTICE + "blocks",
        List.of(accounts));
  }

  /**
   * Returns a valid activation height for an upgrade proposal that is drafted at this height. The
   * result includes a margin of a quarter of the voting period, during which the proposal must get
   * into a block.
   */
  public long activationHeight(long height) {
    return height + votingPeriod / 4 + votingPeriod + NOTICE;
  }
}
