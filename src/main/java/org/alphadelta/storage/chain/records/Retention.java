package org.alphadelta.storage.chain.records;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import java.time.Duration;
import org.alphadelta.protocol.genesis.Genesis;

/**
 * How much history a chain's store keeps.
 *
 * @param states the number of heights below the newest whose state can be read
 * @param blocks the number of recent blocks to keep, or 0 for all
 * @param snapshots the number of Alpha heights between snapshots, or 0 for no snapshots
 * @param accountIndex whether the kept blocks are indexed by account
 * @param allHistory whether the node must never start from a snapshot
 * @param certificates how long after its block's time a certificate stays at least
 * @param allCertificates whether every stored certificate stays for as long as its block
 */
public record Retention(
    long states,
    long blocks,
    long snapshots,
    boolean accountIndex,
    boolean allHistory,
    Duration certificates,
    boolean allCertificates) {
  public static final Retention STANDARD = new Retention(1_000, 0, 0);

  /** The most blocks that one segment file holds. */
  public static final int MAX_SEGMENT_BLOCKS = 16_384;

  /** A node that comes no later than this after the start of a chain is never late. */
  private static final long ON_TIME_MILLIS = 3_000;

  public Retention {
    checkArgument(
        states >= 1 && blocks >= 0 && snapshots >= 0,
        "invalid retention: %s states, %s blocks, snapshot interval %s",
        states,
        blocks,
        snapshots);
  }

  /** Creates settings without an index by account, whose certificates expire with the states. */
  public Retention(long states, long blocks, long snapshots) {
    this(states, blocks, snapshots, false, false, Duration.ZERO, false);
  }

  public Retention withAccountIndex(boolean isOn) {
    return new Retention(
        states, blocks, snapshots, isOn, allHistory, certificates, allCertificates);
  }

  public Retention withAllHistory(boolean isOn) {
    return new Retention(
        states, blocks, snapshots, accountIndex, isOn, certificates, allCertificates);
  }

  public Retention withCertificatesFor(Duration time) {
    return new Retention(
        states, blocks, snapshots, accountIndex, allHistory, time, allCertificates);
  }

  public Retention withAllCertificates(boolean isOn) {
    return new Retention(states, blocks, snapshots, accountIndex, allHistory, certificates, isOn);
  }

  /**
   * Returns how many blocks pruning spares. A joining node may still be syncing from the previous
   * snapshot.
   */
  public long keptBlocks() {
    return Math.max(blocks, 2 * snapshots);
  }

  /**
   * Returns the number of blocks that closes a segment, and so the step in which blocks are pruned.
   */
  public long segmentBlocks() {
    return blocks == 0 ? MAX_SEGMENT_BLOCKS : Math.clamp(keptBlocks() / 8, 1, MAX_SEGMENT_BLOCKS);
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

  /**
   * Returns whether peers may have pruned the first blocks of an Alpha that began {@code ageMillis}
   * ago. They are assumed to keep at least half as many blocks as this node does.
   */
  public boolean mayPeersHavePruned(long ageMillis, Genesis alpha) {
    long keptMillis =
        LongMath.saturatedMultiply(
            blocks / 2 - alpha.header().initialBlocksWithoutInterval(),
            alpha.parameters().chain().minBlockIntervalMillis());
    return blocks > 0 && ageMillis > Math.max(ON_TIME_MILLIS, keptMillis);
  }
}
