package org.alphadelta.protocol.ledger.pool;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * Says how long a node collects new transfers before it gossips them in one message. A fast chain
 * then does not wait for gossip, and a slow one does not pay for many small messages.
 */
public final class GossipPace {
  public static final Duration MIN_INTERVAL = Duration.ofMillis(4);
  public static final Duration MAX_INTERVAL = Duration.ofMillis(250);

  /** The longest interval on a chain whose next block may be due at any moment. */
  static final Duration MAX_UNPACED_INTERVAL = Duration.ofMillis(20);

  private static final int GOSSIPS_PER_BLOCK = 8;

  private GossipPace() {}

  /** Returns the time between two messages on a chain that keeps this time between its blocks. */
  public static Duration interval(Duration blockTime) {
    return Duration.ofMillis(
        Math.clamp(
            blockTime.toMillis() / GOSSIPS_PER_BLOCK,
            MIN_INTERVAL.toMillis(),
            MAX_INTERVAL.toMillis()));
  }

  /**
   * Returns the time between two messages. Only a minimum block interval allows a long one, because
   * a chain without it may have been slow merely for lack of transfers.
   */
  public static Duration interval(Duration minBlockInterval, Duration lastBlockTime) {
    return Comparators.max(
        interval(minBlockInterval), Comparators.min(interval(lastBlockTime), MAX_UNPACED_INTERVAL));
  }
}
