package org.alphadelta.harness;

import java.util.List;
import org.alphadelta.core.chain.NetworkId;

/**
 * The block interval and the voting period of a test chain. Choose them so that a vote cannot miss
 * the voting period, however busy the machine is.
 *
 * @param votingPeriod in Alpha blocks
 */
public record ChainTiming(long blockIntervalMillis, long votingPeriod) {
  /** The number of Alpha blocks before Delta starts and before proposals are accepted. */
  public static final int DELTA_GATE = 3;

  /**
   * A chain that creates a block only for a transaction, because its block interval is a day. It
   * reaches the end of voting and the activation height only when a {@link Pacemaker} takes it
   * there.
   *
   * <p>Such a chain also waits a day for a proposer that is down. The voting period has enough
   * blocks for the votes and readiness attestations of four validators and for a few other
   * transactions.
   */
  public static final ChainTiming ON_DEMAND = new ChainTiming(86_400_000, 12);

  /**
   * The minimum notice period in blocks that the chain allows: the freeze period plus one block for
   * each of four validators.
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
   * {@link Pacemaker} needs.
   */
  public List<String> options(NetworkId network) {
    return List.of(
        "--block-interval-ms", String.valueOf(blockIntervalMillis),
        "--delta-min-alpha-blocks", String.valueOf(DELTA_GATE),
        "--voting-period", String.valueOf(votingPeriod),
        "--notice", String.valueOf(NOTICE),
        "--freeze", "2",
        "--horizon", "1000000",
        "--resubmission-pause", "0",
        "--account", Pacemaker.account(network));
  }

  /**
   * Returns an activation height for a proposal that is drafted at this height. It allows a quarter
   * of the voting period for the proposal to reach a block.
   */
  public long activation(long height) {
    return height + votingPeriod / 4 + votingPeriod + NOTICE;
  }
}
