package org.alphadelta.store.chain;

/**
 * How much of its past a chain's store keeps.
 *
 * @param states for how many heights below the newest the state can be read
 * @param blocks how many of the newest blocks are kept; 0 for all
 * @param snapshots at every so many heights of Alpha a snapshot is written; 0 for none
 */
public record Retention(long states, long blocks, long snapshots) {
  public static final Retention STANDARD = new Retention(1_000, 0, 0);

  public Retention {
    if (states < 1 || blocks < 0 || snapshots < 0) {
      throw new IllegalArgumentException(
          "found a retention of " + states + " states, " + blocks + " blocks, " + snapshots);
    }
  }

  /** With snapshots often enough that the blocks since the last two are among those kept. */
  public static Retention of(long states, long blocks, long snapshots) {
    long often = blocks == 0 ? snapshots : Math.min(snapshots, Math.max(1, blocks / 2));
    return new Retention(states, blocks, often);
  }
}
