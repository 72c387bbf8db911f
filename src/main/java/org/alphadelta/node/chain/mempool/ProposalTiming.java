package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import org.alphadelta.core.MonotonicClock;

/**
 * Decides how long a proposer waits for transactions before it builds a block.
 *
 * <p>Consensus asks for transactions once the minimum block interval has passed. The proposer then
 * normally builds a block as soon as a transaction is pending. If none arrives within the block
 * interval, it builds an empty block. Under load, it waits briefly until about as many transactions
 * have arrived as the last block held, like a group commit in a database. Clients tend to send more
 * transactions right after a block, and one larger block is cheaper than two.
 */
final class ProposalTiming {
  /**
   * Under load, a proposer waits briefly for more transactions before it builds a block. It waits
   * for at most the time between the last two blocks, and never longer than this.
   */
  static final Duration MAX_LINGER = Duration.ofMillis(100);

  /**
   * When a node restarts, the other validators' propose timeouts are already running. So its
   * mempool shortens the usual wait before it proposes an empty block, by at most this duration.
   */
  private static final Duration MAX_SKIPPED = Duration.ofMinutes(1);

  /**
   * A block's fixed cost grows with the committee, and so many transactions for each member make it
   * small. Waiting for more would leave cores idle: signatures are verified on all of them, a block
   * is executed on one, and the two overlap only if some transactions are left for the next block.
   */
  static final int ENOUGH_PER_VALIDATOR = 256;

  private final MonotonicClock clock;
  private Duration emptyBlockInterval;
  private long advancedAtMillis;

  /** The time between the last two blocks. */
  private Duration blockTime = Duration.ZERO;

  /**
   * Under load, the proposer waits briefly until this many transactions are pending before it
   * builds a block. The value is the last block's transaction count plus the number of transactions
   * that stayed pending, up to a limit. It is 0 (no wait) if the last block had at most one
   * transaction.
   */
  private int expected;

  ProposalTiming(MonotonicClock clock, Duration emptyBlockInterval) {
    this.clock = clock;
    this.emptyBlockInterval = emptyBlockInterval;
    this.advancedAtMillis = clock.millis();
  }

  void setEmptyBlockInterval(Duration interval) {
    emptyBlockInterval = interval;
  }

  Duration blockTime() {
    return blockTime;
  }

  /**
   * A block has been executed. {@code resumed} is true for the stored block of a restarted node.
   */
  void onBlockCommitted(boolean resumed) {
    blockTime = Duration.ofMillis(clock.millis() - advancedAtMillis);
    advancedAtMillis =
        clock.millis()
            - (resumed ? Math.min(emptyBlockInterval.toMillis(), MAX_SKIPPED.toMillis()) : 0);
  }

  /** The last block has taken {@code included} transactions, and {@code left} stay pending. */
  void observeLoad(int included, int left, int validators) {
    // Do not linger after a block with a single transaction. A lone client sends nothing more
    // until its pending transaction is included.
    expected = included > 1 ? Math.min(included + left, ENOUGH_PER_VALIDATOR * validators) : 0;
  }

  /**
   * Returns how much longer to wait with this many pending transactions. Zero means to build now.
   */
  Duration remainingWait(int waiting) {
    if (waiting >= Math.max(1, expected)) {
      return Duration.ZERO;
    }
    long lingerMillis = Math.min(MAX_LINGER.toMillis(), blockTime.toMillis());
    long most =
        waiting == 0
            ? emptyBlockInterval.toMillis()
            : Math.min(emptyBlockInterval.toMillis(), lingerMillis);
    return Duration.ofMillis(Math.max(0, advancedAtMillis + most - clock.millis()));
  }

  /** Returns the time since an empty block was due. It is negative before that. */
  Duration lateness() {
    return Duration.ofMillis(clock.millis() - advancedAtMillis).minus(emptyBlockInterval);
  }
}
