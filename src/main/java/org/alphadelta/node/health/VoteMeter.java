package org.alphadelta.node.health;

import org.alphadelta.protocol.consensus.message.Position;

/**
 * Measures for how long this process has seen no new vote of its validator on one chain. It reads
 * no clock, and is not thread-safe.
 */
public final class VoteMeter {
  private Position newest = Position.NONE;
  private long sinceMillis;

  /** All times are monotonic. */
  public VoteMeter(long nowMillis) {
    sinceMillis = nowMillis;
  }

  /**
   * Takes the newest vote that this process has seen, or {@link Position#NONE}.
   *
   * @param signedEarlier the watermark from before this process. A node that catches up sends the
   *     votes of that height again, however old they are.
   */
  public HealthSnapshot.SeenVotes recordSample(
      Position vote, Position signedEarlier, long nowMillis) {
    if (vote.compareTo(newest) > 0 && vote.compareTo(signedEarlier) > 0) {
      newest = vote;
      sinceMillis = nowMillis;
    }
    return new HealthSnapshot.SeenVotes(newest.height(), nowMillis - sinceMillis);
  }
}
