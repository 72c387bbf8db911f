package org.alphadelta.node.chain.blocksync;

import org.alphadelta.core.chain.ChainKind;

/**
 * Decides when to repeat a chain's status to the peers that already have its newest block. They
 * need it only as a heartbeat, and Alpha's serves for both chains.
 */
final class StatusPace {
  /** How long after the block interval a block still counts as on time. */
  private static final long GRACE_MILLIS = 500;

  /** A chain with a longer block interval repeats its status every second. */
  private static final long MAX_INTERVAL_MILLIS = 2_000;

  private StatusPace() {}

  /**
   * Returns whether the repetition can wait for the announcement of the next block.
   *
   * @param intervalMillis the time between empty blocks
   * @param ageMillis the time since this node stored the newest block
   */
  static boolean canDeferStatusUntilNextBlock(ChainKind kind, long intervalMillis, long ageMillis) {
    return intervalMillis <= MAX_INTERVAL_MILLIS
        && ageMillis < intervalMillis + GRACE_MILLIS
        && (kind == ChainKind.DELTA || ageMillis >= intervalMillis);
  }
}
