package org.alphadelta.node.chain.monitor;

import java.util.function.LongSupplier;
import org.alphadelta.node.chain.monitor.Freshness.State;
import org.alphadelta.protocol.ledger.BlockAge;

/**
 * Decides the {@link Freshness} of a running chain. A chain produces empty blocks when it is idle,
 * so an old newest block shows that this node is behind, whatever its peers claim.
 *
 * <p>The timestamp does not suffice in two cases. With a long block interval, a busy chain has many
 * recent blocks. And after the validators' clocks were fast, the timestamps stay in the future
 * until real time has passed them. In both cases, the pace of new blocks shows a node that catches
 * up.
 */
public final class FreshnessCheck {
  /** The allowance for a block's consensus and delivery, and for the difference between clocks. */
  static final long DELAY_MILLIS = 5_000;

  /** A node is catching up if it has applied this many blocks within the last two samples. */
  static final int CATCH_UP_BLOCKS = 40;

  private final LongSupplier overdueMillis;
  private final long firstHeight;
  private long lastSample;
  private long previousSample;

  /**
   * Creates the check for a chain that has opened at {@code height}. {@code overdueMillis} is the
   * time after which the next block is overdue.
   */
  public FreshnessCheck(LongSupplier overdueMillis, long height) {
    this.overdueMillis = overdueMillis;
    this.firstHeight = height;
    this.lastSample = height;
    this.previousSample = height;
  }

  /** Records the chain's height. Call it once a second. */
  public void recordHeight(long height) {
    previousSample = lastSample;
    lastSample = height;
  }

  /** Judges the newest block. {@code ageMillis} is this node's clock minus its timestamp. */
  public Freshness evaluate(long height, long ageMillis) {
    return height == 0
        ? Freshness.of(State.EMPTY)
        : new Freshness(classify(height, ageMillis), ageMillis);
  }

  private State classify(long height, long ageMillis) {
    if (ageMillis > overdueMillis.getAsLong() + DELAY_MILLIS) {
      return State.OLD;
    }
    boolean future = BlockAge.of(ageMillis).isEmpty();
    if ((future || ageMillis > DELAY_MILLIS) && height - previousSample >= CATCH_UP_BLOCKS) {
      return State.CATCHING_UP;
    }
    return future && previousSample == firstHeight ? State.UNDATED : State.CURRENT;
  }
}
