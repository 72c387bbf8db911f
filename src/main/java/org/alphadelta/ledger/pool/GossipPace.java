package org.alphadelta.ledger.pool;

import java.time.Duration;

/**
 * Says how long a node collects new transfers before it gossips them in one message. A fast chain
 * then does not wait for gossip, and a slow one does not pay for many small messages.
 */
public final class GossipPace {
  public static final Duration MIN_INTERVAL = Duration.ofMillis(4);
  public static final Duration MAX_INTERVAL = Duration.ofMillis(250);

  private static final int GOSSIPS_PER_BLOCK = 8;

  private GossipPace() {}

  /** Returns the time between two messages on a busy chain with this time between its blocks. */
  public static Duration interval(Duration blockTime) {
    return Duration.ofMillis(
        Math.clamp(
            blockTime.toMillis() / GOSSIPS_PER_BLOCK,
            MIN_INTERVAL.toMillis(),
            MAX_INTERVAL.toMillis()));
  }
}
