package org.alphadelta.store.chain;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * How much history a chain's store keeps.
 *
 * @param states the number of heights below the newest whose state can be read
 * @param blocks the number of recent blocks to keep, or 0 for all
 * @param snapshots the number of Alpha heights between snapshots, or 0 for no snapshots
 */
public record Retention(long states, long blocks, long snapshots) {
  public static final Retention STANDARD = new Retention(1_000, 0, 0);

  public Retention {
    checkArgument(
        states >= 1 && blocks >= 0 && snapshots >= 0,
        "invalid retention: %s states, %s blocks, snapshot interval %s",
        states,
        blocks,
        snapshots);
  }

  /**
   * Creates the history settings of a store, and caps the snapshot interval at half the number of
   * kept blocks. A joining node may still be downloading the second newest snapshot. It then needs
   * all blocks after that snapshot, which span up to two intervals.
   */
  public static Retention of(long states, long blocks, long snapshots) {
    long often = blocks == 0 ? snapshots : Math.min(snapshots, Math.max(1, blocks / 2));
    return new Retention(states, blocks, often);
  }
}
