package org.alphadelta.node.chain.consensus;

import org.alphadelta.protocol.ledger.BlockExecutor;

/**
 * Says how long a machine holds its new block back, so that a fitter sibling gets the validator's
 * proposal (consensus rule 37). It then proposes after all, because its siblings may be down or no
 * better off.
 */
final class ProposalDelay {
  /** Two of these must leave a proposal enough of the propose timeout. */
  private static final long LEAD_MILLIS = 200;

  /** Limits the cost on a chain with a long block interval, if all machines are unfit. */
  private static final long MAX_IDLE_MILLIS = 5_000;

  private static final long MAX_SKEW_MILLIS = BlockExecutor.MAX_DRIFT_MILLIS / 2;

  private ProposalDelay() {}

  /**
   * Returns the delay in milliseconds, which is 0 for a fit machine.
   *
   * @param clockAheadMillis this machine's clock minus the sum of the last block's time and age.
   *     That shows a jump at once, which the clocks that peers announce would not.
   * @param idleMillis how much longer a sibling may wait for a transaction. It may lack those that
   *     this machine has.
   */
  static long millis(long clockAheadMillis, boolean reachesQuorum, long idleMillis) {
    long idle = Math.clamp(idleMillis, 0, MAX_IDLE_MILLIS);
    if (clockAheadMillis > MAX_SKEW_MILLIS) {
      return idle + 2 * LEAD_MILLIS; // peers would not vote for the block
    }
    if (!reachesQuorum) {
      return idle + LEAD_MILLIS; // the block might be late
    }
    return clockAheadMillis < -MAX_SKEW_MILLIS ? LEAD_MILLIS : 0; // only its time would be stale
  }
}
